package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

final class DirectoryStorage implements Storage {
  private final Path directory;

  DirectoryStorage(Path directory) {
    this.directory = directory;
  }

  @Override
  public String read(String name) throws IOException {
    return LocalFiles.read(directory.resolve(name));
  }

  @Override
  public void write(String name, String text) throws IOException {
    Files.createDirectories(directory);
    LocalFiles.replace(directory.resolve(name), text, true);
  }

  @Override
  public List<String> names() throws IOException {
    return LocalFiles.list(directory).stream().map(path -> path.getFileName().toString()).collect(Collectors.toList());
  }

  @Override
  public void delete() throws IOException {
    for (Path entry : LocalFiles.list(directory)) deleteTree(entry);
  }

  private static void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) for (Path entry : LocalFiles.list(path)) deleteTree(entry);
    Files.deleteIfExists(path);
  }
}
