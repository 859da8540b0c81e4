package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;

/** Tells when the application uses up the last free space of a disk that has Kafka's data. A broker halts at its first failed write. */
final class DiskGuard {
  private static final long MIB = 1 << 20;
  private static final long WINDOW_MS = 10_000;
  private static final long UNMEASURED = -1;

  interface Disk {
    long totalBytes();

    long freeBytes();

    long kafkaBytes() throws IOException;

    /** The size of the application's files on this disk. */
    long ownBytes() throws IOException;

    /** What its processes have written, also in place and to other disks. */
    long writtenBytes();
  }

  private final class Sample {
    final long ms;
    final long free = disk.freeBytes();
    /** A broker has many files, so they are measured only when it may soon matter. */
    final long kafka = free < 4 * floor ? disk.kafkaBytes() : UNMEASURED;
    final long own = disk.ownBytes();
    final long written = disk.writtenBytes();

    Sample(long ms) throws IOException {
      this.ms = ms;
    }
  }

  private final String directory;
  private final Disk disk;
  private final long floor;
  /** The first sample, or the last one with ample space. */
  private Sample ample;
  private Sample recent;
  private Sample last;

  DiskGuard(String directory, Disk disk) {
    this.directory = directory;
    this.disk = disk;
    long total = disk.totalBytes();
    floor = Math.min(Math.min(Math.max(total / 50, 256 * MIB), 2048 * MIB), total / 4);
  }

  /** Call it several times a second. @return why the application must be held, or null */
  String check(long ms) throws IOException {
    long free = disk.freeBytes();
    boolean hasDropped = last != null && free < 4 * floor && last.free - free >= (free < floor ? MIB : floor / 2);
    if (last != null && !hasDropped && (ms - last.ms < WINDOW_MS || free >= 4 * floor && ms - last.ms < 30 * WINDOW_MS)) return null;
    Sample now = last = new Sample(ms);
    if (ample == null || now.free >= 2 * floor) ample = now;
    if (recent == null || recent.kafka == UNMEASURED) recent = now;
    // A file that is open only briefly, outside the application's directories, shows only in what the processes write.
    boolean isCulprit = now.free < floor && (explains(ample, now, now.own - ample.own, floor / 4)
        || explains(recent, now, Math.max(now.own - recent.own, now.written - recent.written), MIB));
    if (ms - recent.ms >= WINDOW_MS) recent = now;
    if (!isCulprit) return null;
    return "it has filled the disk of " + directory + ", where Kafka has only " + now.free / MIB + " MiB left. It starts again once " + resumeBytes() / MIB + " MiB are free";
  }

  /** Kafka's own growth must explain less than half of the lost space, and the application a good part of the rest. */
  private static boolean explains(Sample before, Sample now, long ownGrowth, long least) {
    long lost = before.free - now.free;
    long foreign = lost - (before.kafka == UNMEASURED ? 0 : Math.max(0, now.kafka - before.kafka));
    return foreign >= least && 2 * foreign >= lost && 4 * ownGrowth >= foreign;
  }

  private long resumeBytes() {
    return 2 * floor;
  }

  /** The record outlives the launcher, which is ended to stop the application. */
  void record(Path file, String reason) throws IOException {
    LocalFiles.replace(file, resumeBytes() + "\n" + directory + "\n" + reason + "\n", false);
  }

  /** @throws Hold while the disk that the record names is still nearly full */
  static void requireSpace(Path file) throws Hold, IOException {
    String text = LocalFiles.read(file);
    String[] lines = text == null ? new String[0] : text.split("\n");
    if (lines.length == 3 && Files.exists(Paths.get(lines[1])) && Paths.get(lines[1]).toFile().getUsableSpace() < Long.parseLong(lines[0]))
      throw new Hold(Hold.Cause.DISK, lines[2]);
    Files.deleteIfExists(file);
  }
}
