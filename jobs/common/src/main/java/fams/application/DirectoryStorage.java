package fams.application;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class DirectoryStorage implements Storage {
  private final Path directory;

  DirectoryStorage(Path directory) {
    this.directory = directory;
  }

  @Override
  public Storage child(String name) {
    return new DirectoryStorage(directory.resolve(name));
  }

  @Override
  public String read(String name) throws IOException {
    return LocalFiles.read(directory.resolve(name));
  }

  @Override
  public InputStream open(String name) throws IOException {
    return Files.newInputStream(directory.resolve(name));
  }

  @Override
  public void write(String name, Content content) throws IOException {
    Path file = prepare(name);
    Path temporary = file.resolveSibling(".fams-ops-new");
    try (OutputStream output = new BufferedOutputStream(Files.newOutputStream(temporary))) {
      content.writeTo(output);
    }
    LocalFiles.sync(temporary);
    rename(temporary, file);
  }

  /** Spark never changes a checkpoint file in place, so a hard link is as good as a copy. */
  @Override
  public void copy(Storage source, String name) throws IOException {
    if (!(source instanceof DirectoryStorage && link(((DirectoryStorage) source).directory.resolve(name), prepare(name)))) Storage.super.copy(source, name);
  }

  /** @return false across file systems */
  private static boolean link(Path existing, Path file) throws IOException {
    Files.deleteIfExists(file);
    try {
      Files.createLink(file, existing);
    } catch (FileSystemException e) {
      return false;
    }
    LocalFiles.sync(file.getParent());
    return true;
  }

  @Override
  public List<String> names() throws IOException {
    if (Files.isRegularFile(directory)) return Collections.emptyList();
    return LocalFiles.list(directory).stream().map(path -> path.getFileName().toString()).collect(Collectors.toList());
  }

  @Override
  public List<String> files() throws IOException {
    if (!Files.isDirectory(directory)) return Collections.emptyList();
    Path root = directory.toRealPath();
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.filter(Files::isRegularFile).map(path -> root.relativize(path).toString()).sorted().collect(Collectors.toList());
    }
  }

  @Override
  public void move(String from, String to) throws IOException {
    rename(prepare(from), prepare(to));
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(checksumOf(directory.resolve(name)));
    deleteTree(directory.resolve(name));
  }

  /** Hadoop reads a file without its checksum file, but fails on that of earlier content. */
  private Path prepare(String name) throws IOException {
    Path file = directory.resolve(name);
    if (!Files.isDirectory(file.getParent())) Files.createDirectories(file.getParent());
    Files.deleteIfExists(checksumOf(file));
    return file;
  }

  private static Path checksumOf(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".crc");
  }

  private static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    // Renaming a hard link over another link to the same file leaves both.
    Files.deleteIfExists(from);
    LocalFiles.sync(to.getParent());
  }

  private static void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) for (Path entry : LocalFiles.list(path)) deleteTree(entry);
    Files.deleteIfExists(path);
  }
}
