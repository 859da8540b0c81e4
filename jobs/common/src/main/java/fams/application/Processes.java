package fams.application;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The processes that descend from the launcher, and what /proc says of them. */
final class Processes {
  private static final long MS_PER_TICK = 10;
  private static final Pattern RESIDENT = Pattern.compile("^Rss(?:Anon|Shmem):\\s*(\\d+)", Pattern.MULTILINE);
  private static final Pattern RESIDENT_WITH_FILES = Pattern.compile("^VmRSS:\\s*(\\d+)", Pattern.MULTILINE);
  private static final Pattern PROPORTIONAL = Pattern.compile("^Pss_(?:Anon|Shmem):\\s*(\\d+)", Pattern.MULTILINE);
  private static final Pattern PROPORTIONAL_WITH_FILES = Pattern.compile("^Pss:\\s*(\\d+)", Pattern.MULTILINE);
  private static final Pattern WRITTEN = Pattern.compile("^write_bytes:\\s*(\\d+)", Pattern.MULTILINE);
  private static final Pattern WRITTEN_ANYWHERE = Pattern.compile("^wchar:\\s*(\\d+)", Pattern.MULTILINE);
  private static final Path SELF = Paths.get("/proc/self");

  private final int ownPid;
  private final String variable;
  private final boolean includesLauncher;
  /** Each process of the host is classified once, so that a poll reads little more than the list of pids. */
  private final Map<Integer, Boolean> isOwn = new HashMap<>();

  /** @param variable as NAME=VALUE. It identifies a process that has lost its parent, as a daemon has */
  Processes(String variable, boolean includesLauncher) throws IOException {
    ownPid = Integer.parseInt(SELF.toRealPath().getFileName().toString());
    this.variable = variable + "\0";
    this.includesLauncher = includesLauncher;
  }

  /** Their directories in /proc. */
  synchronized List<Path> list() {
    TreeSet<Integer> pids = new TreeSet<>();
    String[] names = new File("/proc").list();
    for (String name : names == null ? new String[0] : names) if (Character.isDigit(name.charAt(0))) pids.add(Integer.valueOf(name));
    isOwn.keySet().retainAll(pids);
    List<Path> found = new ArrayList<>();
    for (int pid : pids) {
      Path process = Paths.get("/proc", Integer.toString(pid));
      if (!isOwn.containsKey(pid)) isOwn.put(pid, pid == ownPid || isDescendant(process));
      if (isOwn.get(pid) && (includesLauncher || pid != ownPid)) found.add(process);
    }
    return found;
  }

  private boolean isDescendant(Path process) {
    String[] stat = statOf(process);
    return stat.length > 1 && (isOwn.getOrDefault(Integer.valueOf(stat[1]), false) || read(process, "environ").contains(variable));
  }

  /** Includes their children that have ended. */
  long cpuMs() {
    long ticks = 0;
    for (Path process : list()) {
      String[] stat = statOf(process);
      for (int field = 11; field <= 14 && field < stat.length; field++) ticks += Long.parseLong(stat[field]);
    }
    return MS_PER_TICK * ticks;
  }

  /** Quick, but counts the memory that forked workers share once for each. */
  long residentBytes() {
    long kib = 0;
    for (Path process : list()) kib += residentKibOf(process);
    return kib << 10;
  }

  /** Leaves out mapped files, whose pages Linux can drop. */
  long memoryBytes() {
    long kib = 0;
    for (Path process : list()) {
      String rollup = read(process, "smaps_rollup");
      long own = sum(rollup.contains("Pss_Anon") ? PROPORTIONAL : PROPORTIONAL_WITH_FILES, rollup);
      kib += rollup.isEmpty() ? residentKibOf(process) : own;
    }
    return kib << 10;
  }

  private static long residentKibOf(Path process) {
    String status = read(process, "status");
    return sum(status.contains("RssAnon") ? RESIDENT : RESIDENT_WITH_FILES, status);
  }

  /** To any disk, since their start. @param isBlockDevice false also counts pipes and sockets, because Linux has no other figure then */
  long writtenBytes(boolean isBlockDevice) {
    long bytes = 0;
    for (Path process : list()) bytes += sum(isBlockDevice ? WRITTEN : WRITTEN_ANYWHERE, read(process, "io"));
    return bytes;
  }

  private static long sum(Pattern field, String text) {
    long total = 0;
    for (Matcher match = field.matcher(text); match.find(); ) total += Long.parseLong(match.group(1));
    return total;
  }

  /** An update of the host's packages adds a suffix to the link. */
  static String executableOf(Path process) {
    try {
      return Files.readSymbolicLink(process.resolve("exe")).toString().replace(" (deleted)", "");
    } catch (IOException e) {
      return "";
    }
  }

  static boolean isShell(Path process) {
    return executableOf(process).matches(".*/(sh|dash|bash|busybox)");
  }

  /** The fields after the name; none if the process has ended. */
  static String[] statOf(Path process) {
    String stat = read(process, "stat");
    return stat.isEmpty() ? new String[0] : stat.substring(stat.lastIndexOf(')') + 2).split(" ");
  }

  /** Empty if the process has ended, or belongs to another user. */
  static String read(Path process, String name) {
    try {
      String text = LocalFiles.read(process.resolve(name));
      return text == null ? "" : text;
    } catch (IOException e) {
      return "";
    }
  }
}
