package fams.application;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipInputStream;

/**
 * Finds state that a plain program opens only briefly, such as ~/state.json. Without root, Linux does not tell who has written a file, so a
 * file is taken to be the program's if it changes while the program runs, and the program's code or settings have its name.
 * A name may be put together, as in `NAME-orders-3.offset`, so its words are enough if the program has written to a disk meanwhile.
 */
final class NamedFiles {
  /** For each root, nearest first, so that a large tree costs no more than a small one. */
  private static final int MAX_ENTRIES = 2000;
  private static final int MAX_SEARCHES = 20;
  private static final int CHUNK_BYTES = 1 << 16;
  private static final String NODE_IDENTITY = "fams-ops.json";
  private static final List<String> SKIPPED = Arrays.asList(".fams-ops", ".ssh", ".cache", ".git", "node_modules", "__pycache__");

  private final List<Path> roots;
  private final List<Path> known;
  private final List<Path> sources;
  private final String application;
  /** The files that the code does not name; true once their words were searched for too. */
  private final Map<Path, Boolean> unnamed = new HashMap<>();
  private Map<Path, BasicFileAttributes> last = new HashMap<>();
  private long startedMs = Long.MAX_VALUE;

  /** @param known the directories whose files are accounted for @param sources the program's code and settings */
  NamedFiles(List<Path> roots, List<Path> known, List<Path> sources, String application) {
    this.application = application;
    this.roots = roots;
    this.known = known;
    this.sources = sources;
  }

  /** Notes the files as they are, just before the program starts. */
  void remember() {
    startedMs = System.currentTimeMillis();
    last = list();
  }

  /** Whether the program writes a file of that name in its own directories, which explains why its code has the name. */
  boolean hasOwnNamesake(Path file) {
    return known.stream().anyMatch(directory -> directory.resolve(file.getFileName()).toFile().lastModified() >= startedMs);
  }

  /** @return a file that the program has written since the last call of either method, or null */
  Path findWritten(DiskWrites.Writing writing) {
    Map<Path, BasicFileAttributes> before = last;
    last = list();
    if (writing == DiskWrites.Writing.NO) return null;
    boolean hasWrittenToDisk = writing == DiskWrites.Writing.YES;
    for (Map.Entry<Path, BasicFileAttributes> entry : last.entrySet()) {
      Path file = entry.getKey();
      try {
        if (!isWritten(before.get(file), entry.getValue()) || unnamed.size() >= MAX_SEARCHES || !Files.isWritable(file) || hasOwnNamesake(file)) continue;
        if (!unnamed.containsKey(file) && isInSources(spellingsOf(file))) return file;
        boolean wasSearched = unnamed.getOrDefault(file, false);
        if (hasWrittenToDisk && !wasSearched && hasWordsOf(file)) return file;
        unnamed.put(file, wasSearched || hasWrittenToDisk);
      } catch (IOException | UncheckedIOException e) {
        // The file has been deleted, or belongs to another user.
      }
    }
    return null;
  }

  /** Since the last call of any of these methods. */
  boolean hasChanged(Path file) throws IOException {
    BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
    BasicFileAttributes before = last.put(file, now);
    return before != null && isWritten(before, now);
  }

  private boolean isInSources(List<String> spellings) throws IOException {
    for (Path source : sources) if (hasText(source, spellings)) return true;
    return false;
  }

  /** One word alone, such as `config`, proves nothing. Numbers, and the name of the application, come from elsewhere. */
  private boolean hasWordsOf(Path file) throws IOException {
    String name = file.getFileName().toString();
    // People edit the configs of other programs, whose names have common words.
    if (!name.matches("[^.].*\\.[A-Za-z]+") || name.matches(".*\\.(cfg|conf|env|ini|properties|toml|ya?ml)")) return false;
    int dot = name.lastIndexOf('.');
    if (!isInSources(Arrays.asList(name.substring(dot)))) return false;
    for (String word : name.substring(0, dot).replace(application, "").split("\\P{L}+")) if (!word.isEmpty() && !isInSources(Arrays.asList(word))) return false;
    return true;
  }

  private Map<Path, BasicFileAttributes> list() {
    Map<Path, BasicFileAttributes> files = new HashMap<>();
    for (Path root : roots) {
      Deque<Path> pending = new ArrayDeque<>(Arrays.asList(root));
      for (int count = 0; count < MAX_ENTRIES && !pending.isEmpty(); count++) {
        Path path = pending.remove();
        try {
          BasicFileAttributes attributes = path == root ? Files.readAttributes(path, BasicFileAttributes.class) : Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
          if (known.contains(path) || SKIPPED.contains(String.valueOf(path.getFileName()))) continue;
          // Every JVM keeps its counters there.
          if (String.valueOf(path.getFileName()).startsWith("hsperfdata_")) continue;
          // That is the checkpoint of another application, as in spark.storage, or the data of a node that was added since the start.
          if (attributes.isDirectory() && (Files.exists(path.resolve(Checkpoint.RECORD)) || Files.exists(path.resolve(NODE_IDENTITY)))) continue;
          if (attributes.isDirectory() && pending.size() < MAX_ENTRIES) pending.addAll(LocalFiles.list(path));
          if (attributes.isRegularFile() && OpenFiles.mayHaveState(path.getFileName())) files.put(path, attributes);
        } catch (IOException | UncheckedIOException e) {
          // The entry has been deleted, or belongs to another user.
        }
      }
    }
    return files;
  }

  /** @param before null for a new file */
  private static boolean isWritten(BasicFileAttributes before, BasicFileAttributes now) {
    return now.size() > 0 && (before == null || before.size() != now.size() || !before.lastModifiedTime().equals(now.lastModifiedTime()));
  }

  /** A name without a dot, such as `config`, is a word that any program may have. */
  private static List<String> spellingsOf(Path file) {
    String name = file.getFileName().toString();
    return name.contains(".") ? Arrays.asList(name) : Arrays.asList("~/" + name, "HOME/" + name, "HOME}/" + name, file.getParent().getFileName() + "/" + name);
  }

  private static boolean hasText(Path source, List<String> texts) throws IOException {
    if (Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : LocalFiles.list(source)) if (!SKIPPED.contains(entry.getFileName().toString()) && hasText(entry, texts)) return true;
      return false;
    }
    if (!Files.isRegularFile(source, LinkOption.NOFOLLOW_LINKS)) return false;
    try (InputStream content = Files.newInputStream(source)) {
      if (!source.toString().endsWith(".jar")) return hasText(content, texts);
      try (ZipInputStream jar = new ZipInputStream(content)) {
        while (jar.getNextEntry() != null) if (hasText(jar, texts)) return true;
        return false;
      }
    }
  }

  private static boolean hasText(InputStream content, List<String> texts) throws IOException {
    int overlap = texts.stream().mapToInt(text -> text.getBytes(StandardCharsets.UTF_8).length).max().orElse(0);
    byte[] buffer = new byte[overlap + CHUNK_BYTES];
    for (int count; (count = content.read(buffer, overlap, CHUNK_BYTES)) > 0; System.arraycopy(buffer, count, buffer, 0, overlap))
      if (texts.stream().anyMatch(new String(buffer, 0, overlap + count, StandardCharsets.UTF_8)::contains)) return true;
    return false;
  }
}
