package fams.application;

import fams.streaming.Json;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures the application's CPU, memory and disk, and ends it before it takes what Kafka needs. Without root, there is no cgroup to do that. */
final class Resources {
  private static final long GUARD_MS = 100;
  private static final long MEASURE_MS = 3000;
  private static final long DISK_MS = 30_000;
  /** Measuring many files takes at most this share of the time. */
  static final long DISK_DUTY = 50;

  private final Launcher launcher;
  private final Processes processes;
  private final DiskUsage usage;
  /** 0 for none. */
  private final long memoryLimit;
  private volatile Double cpu;
  private volatile long memoryBytes;
  private volatile long diskBytes = -1;

  Resources(Launcher launcher, Processes processes) {
    this.launcher = launcher;
    this.processes = processes;
    usage = new DiskUsage(launcher.settings, processes);
    String limit = launcher.settings.get("memoryBytes");
    memoryLimit = limit.isEmpty() ? 0 : Long.parseLong(limit);
  }

  /** Call it when the application starts. */
  void watch(Workload workload) {
    Threads.daemon("fams-ops-usage", this::measure);
    Threads.daemon("fams-ops-disk-usage", this::measureDisk);
    if (memoryLimit > 0) Threads.daemon("fams-ops-memory", () -> guardMemory(workload));
    if (!launcher.settings.kafkaDirectories().isEmpty()) Threads.daemon("fams-ops-disk", this::guardDisks);
  }

  private void measure() throws InterruptedException {
    long lastMs = Launcher.workingMs();
    long lastCpuMs = processes.cpuMs();
    for (long pauseMs = MEASURE_MS / 6; ; pauseMs = MEASURE_MS) {
      Thread.sleep(pauseMs);
      long ms = Launcher.workingMs();
      long cpuMs = processes.cpuMs();
      memoryBytes = processes.memoryBytes();
      cpu = Math.max(0, cpuMs - lastCpuMs) / (double) (ms - lastMs);
      lastMs = ms;
      lastCpuMs = cpuMs;
    }
  }

  private void measureDisk() throws InterruptedException {
    for (long pauseMs = MEASURE_MS; ; ) {
      Thread.sleep(pauseMs);
      long began = Launcher.workingMs();
      Threads.quietly(() -> diskBytes = usage.bytes(null));
      pauseMs = Math.max(Math.min(2 * pauseMs, DISK_MS), DISK_DUTY * (Launcher.workingMs() - began));
    }
  }

  private void guardMemory(Workload workload) throws InterruptedException {
    for (;;) {
      Thread.sleep(2 * GUARD_MS);
      long used = processes.residentBytes() > memoryLimit ? processes.memoryBytes() : 0;
      if (used > memoryLimit) {
        workload.killFor("its processes used " + (used >> 20) + " MiB of memory, and \"memory\" allows " + (memoryLimit >> 20) + " MiB");
        return;
      }
    }
  }

  private void guardDisks() throws InterruptedException {
    List<DiskGuard> guards = new ArrayList<>();
    Map<Object, List<Path>> byDevice = launcher.settings.kafkaDirectories().stream().filter(Files::exists).collect(Collectors.groupingBy(Resources::deviceOf));
    for (List<Path> directories : byDevice.values()) guards.add(new DiskGuard(directories.get(0).toString(), new KafkaDisk(directories)));
    for (; ; Thread.sleep(GUARD_MS))
      for (DiskGuard guard : guards)
        Threads.quietly(() -> {
          String reason = guard.check(Launcher.workingMs());
          if (reason == null || launcher.isStopping) return;
          Threads.quietly(() -> guard.record(launcher.settings.runFile("full-disk"), reason));
          launcher.abandon(reason);
        });
  }

  private static Object deviceOf(Path path) {
    try {
      return DiskUsage.deviceOf(path);
    } catch (IOException e) {
      return path;
    }
  }

  private final class KafkaDisk implements DiskGuard.Disk {
    private final List<Path> directories;
    private final File root;
    private boolean isBlockDevice = true;

    KafkaDisk(List<Path> directories) {
      this.directories = directories;
      root = directories.get(0).toFile();
      Threads.quietly(() -> isBlockDevice = !Files.getFileStore(root.toPath()).type().matches("zfs|tmpfs|overlay"));
    }

    @Override
    public long totalBytes() {
      return root.getTotalSpace();
    }

    /** Java reports 0 for a directory that is gone. */
    @Override
    public long freeBytes() {
      long free = root.getUsableSpace();
      return free == 0 && !root.exists() ? Long.MAX_VALUE / 8 : free;
    }

    @Override
    public long kafkaBytes() throws IOException {
      long total = 0;
      for (Path directory : directories) total += DiskUsage.sizeOf(directory);
      return total;
    }

    @Override
    public long ownBytes() throws IOException {
      return usage.bytes(directories.get(0));
    }

    @Override
    public long writtenBytes() {
      return processes.writtenBytes(isBlockDevice);
    }
  }

  /** Null until the first measurement. */
  String describe() {
    if (cpu == null) return null;
    Json json = new Json().put("cpu", cpu.doubleValue()).put("memoryBytes", memoryBytes);
    if (diskBytes >= 0) json.put("diskBytes", diskBytes);
    if (memoryLimit > 0) json.put("memoryLimitBytes", memoryLimit);
    return json.toString();
  }
}
