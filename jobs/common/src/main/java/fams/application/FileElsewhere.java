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

  /** Has the file's path. It outlasts the launcher, because each run of a scheduled program has a new one. */
  private final Path record;
  private final Processes processes;
  private final List<Path> known = new ArrayList<>();
  private final NamedFiles named;
  private volatile String found;

  FileElsewhere(LaunchSettings settings, Processes processes, Path home) throws IOException {
    record = settings.runFile("elsewhere");
    this.processes = processes;
    // The parent of the run directory is the cluster's, with the code, the logs and the working directory.
    known.addAll(Arrays.asList(record.getParent().getParent(), Paths.get(settings.get("checkpoint")), Paths.get(settings.get("workingDirectory"))));
    known.addAll(settings.kafkaDirectories());
    List<Path> sources = Arrays.asList(settings.version().resolve("version.properties"), settings.version().resolve("version.sh"), settings.code());
    List<Path> roots = new ArrayList<>(Arrays.asList(home));
    roots.addAll(pathsIn(LocalFiles.read(sources.get(0)) + "\n" + LocalFiles.read(sources.get(1))));
    named = new NamedFiles(roots, known, sources);
    found = LocalFiles.read(record);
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

  synchronized void beforeStart() {
    named.remember();
  }

  synchronized void look() throws IOException {
    if (path() != null) return;
    String open = OpenFiles.findOutside(known, processes.list());
    Path file = open == null ? named.findWritten() : Paths.get(open);
    if (file == null) return;
    found = file.toString();
    LocalFiles.replace(record, found, false);
  }
}
