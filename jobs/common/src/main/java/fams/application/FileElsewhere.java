package fams.application;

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

  /** The version and the file. It outlasts the launcher, because each run of a scheduled program has a new one. */
  private final Path record;
  private final String version;
  private final Processes processes;
  private final List<Path> known = new ArrayList<>();
  private final NamedFiles named;
  private volatile String found;

  FileElsewhere(LaunchSettings settings, String version, Processes processes, Path home) throws IOException {
    record = settings.runFile("elsewhere");
    this.version = version;
    this.processes = processes;
    // The parent of the run directory is the cluster's, with the code, the logs and the working directory.
    known.addAll(Arrays.asList(record.getParent().getParent(), Paths.get(settings.get("checkpoint")), Paths.get(settings.get("workingDirectory"))));
    known.addAll(settings.kafkaDirectories());
    List<Path> sources = Arrays.asList(settings.version().resolve("version.properties"), settings.version().resolve("version.sh"), settings.code());
    List<Path> roots = new ArrayList<>(Arrays.asList(home));
    roots.addAll(pathsIn(LocalFiles.read(sources.get(0)) + "\n" + LocalFiles.read(sources.get(1))));
    named = new NamedFiles(roots, known, sources);
    String[] lines = String.valueOf(LocalFiles.read(record)).split("\n");
    if (lines.length == 2 && lines[0].equals(version) && Files.exists(Paths.get(lines[1]))) found = lines[1];
  }

  static List<Path> pathsIn(String settings) {
    List<Path> paths = new ArrayList<>();
    for (Matcher path = PATH.matcher(settings); path.find(); )
      if (OpenFiles.mayHaveState(Paths.get(path.group(1), "file"))) paths.add(Paths.get(path.group(1)));
    return paths;
  }

  /** Null while none is known. */
  String path() {
    return found;
  }

  synchronized void look(boolean hasStarted) throws IOException {
    if (found != null) return;
    if (!hasStarted) {
      named.remember();
      return;
    }
    String open = OpenFiles.findOutside(known, processes.list());
    Path file = open == null ? named.findRewritten() : Paths.get(open);
    if (file == null) return;
    found = file.toString();
    LocalFiles.replace(record, version + "\n" + found + "\n", false);
  }
}
