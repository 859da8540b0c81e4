package fams.application;

import java.io.IOException;
import java.nio.file.Path;

/** Tells from its use of the CPU when a program has loaded. Spring Boot, for one, connects to Kafka only after that. */
final class StartUp {
  private static final long MIN_MS = 10_000;
  /** A program that is still busy by then has a backlog, unless it has had to wait for the CPU. */
  private static final long BUSY_MS = 40_000;
  private static final long BUSY_CPU_MS = 20_000;
  private static final long MAX_MS = 180_000;
  private static final long WINDOW_MS = 3000;
  private static final long MS_PER_TICK = 10;

  private long sampledMs;
  private long sampledCpuMs;

  /** @param process its directory in /proc */
  boolean hasEnded(Path process, long ms) throws IOException {
    if (ms - sampledMs < WINDOW_MS) return false;
    String[] stat = statOf(process);
    long cpuMs = MS_PER_TICK * (Long.parseLong(stat[11]) + Long.parseLong(stat[12]));
    boolean isIdle = cpuMs - sampledCpuMs < (ms - sampledMs) / 10;
    sampledCpuMs = cpuMs;
    sampledMs = ms;
    if (ms >= MAX_MS || ms >= BUSY_MS && cpuMs >= BUSY_CPU_MS) return true;
    if (ms < (isIdle ? MIN_MS : BUSY_MS)) return false;
    for (Path thread : LocalFiles.list(process.resolve("task"))) if (statOf(thread)[0].equals("R")) return false;
    return true;
  }

  private static String[] statOf(Path process) throws IOException {
    String[] stat = Processes.statOf(process);
    if (stat.length == 0) throw new IOException(process + " has ended");
    return stat;
  }
}
