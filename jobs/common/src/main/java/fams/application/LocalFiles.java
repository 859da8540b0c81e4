package fams.application;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class LocalFiles {
  private LocalFiles() {}

  /** @return null if the file does not exist */
  static String read(Path file) throws IOException {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** @param isDurable whether the content must survive a power cut */
  static void replace(Path file, String text, boolean isDurable) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.write(temporary, text.getBytes(StandardCharsets.UTF_8));
    if (isDurable) sync(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    if (isDurable) sync(file.getParent());
  }

  static void sync(Path fileOrDirectory) throws IOException {
    try (FileChannel channel = FileChannel.open(fileOrDirectory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Sorted; empty if the directory does not exist. */
  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
      return entries.sorted().collect(Collectors.toList());
    }
  }

  static List<Path> jarsIn(Path directory) throws IOException {
    return list(directory).stream().filter(path -> path.toString().endsWith(".jar")).collect(Collectors.toList());
  }
}
