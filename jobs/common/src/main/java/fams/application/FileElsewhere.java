package fams.application;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Looks for a file of a plain program that is outside its directories, and so in no backup. */
final class FileElsewhere {
  /** In version.properties and version.sh: an absolute path that is a whole argument or variable, or follows an option. */
  private static final Pattern PATH = Pattern.compile("^(?:arg\\.\\d+|command\\.[1-9]\\d*|export (?!PATH|PYTHONPATH)\\w+)=(?:-[^=\\n]*=|')?(/[^'\\s]+)'?$", Pattern.MULTILINE);
  private static final List<String> DATA_PARENTS = Arrays.asList("", "srv", "opt", "mnt", "data", "var/lib");

  /** Has the file's path. It outlasts the launcher, because each run of a scheduled program has a new one. */
  private final Path record;
  private final Processes processes;
  private final List<Path> known;
  private final NamedFiles named;
  private final DiskWrites diskWrites = new DiskWrites(DiskWrites.writebackMs());
  private volatile String found;
  private volatile boolean hasOtherWriter;

  FileElsewhere(LaunchSettings settings, Processes processes, Path home, List<Path> sharedRoots) throws IOException {
    record = settings.runFile("elsewhere");
    this.processes = processes;
    known = knownDirectories(settings);
    List<Path> sources = sourcesOf(settings);
    List<Path> roots = new ArrayList<>(Arrays.asList(home));
    roots.addAll(sharedRoots);
    roots.addAll(pathsIn(LocalFiles.read(sources.get(0)) + "\n" + LocalFiles.read(sources.get(1))));
    named = new NamedFiles(roots, known, sources, settings.get("name"));
    found = LocalFiles.read(record);
  }

  /** Those whose files are accounted for. The parent of the run directory is the cluster's, with the code, the logs and the working directory. */
  static List<Path> knownDirectories(LaunchSettings settings) {
    List<Path> known = new ArrayList<>(settings.kafkaDirectories());
    known.addAll(Arrays.asList(settings.version().getParent().getParent(), Paths.get(settings.get("checkpoint")), Paths.get(settings.get("workingDirectory"))));
    return known;
  }

  /** The program's settings and code. */
  static List<Path> sourcesOf(LaunchSettings settings) {
    return Arrays.asList(settings.version().resolve("version.properties"), settings.version().resolve("version.sh"), settings.code());
  }

  /** The usual places for a service's data outside its home: /var/tmp, and the directories that this user was given. */
  static List<Path> sharedRoots() {
    Path system = Paths.get("/");
    List<Path> roots = new ArrayList<>(Arrays.asList(system.resolve("var/tmp")));
    for (String parent : DATA_PARENTS) {
      File[] entries = system.resolve(parent).toFile().listFiles(File::isDirectory);
      // Root may write everywhere.
      if (entries == null || system.toFile().canWrite()) continue;
      for (File entry : entries) if (entry.canWrite() && OpenFiles.mayHaveState(entry.toPath().resolve("file"))) roots.add(entry.toPath());
    }
    return roots;
  }

  static List<Path> pathsIn(String settings) {
    List<Path> paths = new ArrayList<>();
    for (Matcher path = PATH.matcher(settings); path.find(); )
      if (OpenFiles.mayHaveState(Paths.get(path.group(1), "file"))) paths.add(Paths.get(path.group(1)));
    return paths;
  }

  /** Null while none is known, and once it has been moved or deleted. */
  String path() {
    String file = found;
    return file != null && Files.exists(Paths.get(file)) ? file : null;
  }

  /** Also if it is gone. */
  String lastKnown() {
    return found;
  }

  synchronized void beforeStart() {
    named.remember();
  }

  /** Whether a file that was found has turned out to be written by something else. */
  boolean hasOtherWriter() {
    return hasOtherWriter;
  }

  synchronized void look() throws IOException {
    List<Path> running = processes.list();
    DiskWrites.Writing writing = diskWrites.observe(running.isEmpty() ? 0 : processes.writtenBytes(true), System.nanoTime());
    String earlier = path();
    if (earlier != null) {
      if (!named.hasChanged(Paths.get(earlier))) return;
      boolean isOfAnother = named.hasOwnNamesake(Paths.get(earlier)) && !earlier.equals(OpenFiles.findOutside(known, running));
      if (writing != DiskWrites.Writing.NO && !isOfAnother) return;
      found = null;
      hasOtherWriter = true;
      Files.deleteIfExists(record);
      return;
    }
    String open = OpenFiles.findOutside(known, running);
    Path file = open == null ? named.findWritten(writing) : Paths.get(open);
    if (file == null) return;
    found = file.toString();
    hasOtherWriter = false;
    LocalFiles.replace(record, found, false);
  }
}
