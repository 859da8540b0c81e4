package fams.application;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A directory on a disk or on S3. A name is a path within it. */
interface Storage {
  interface Content {
    void writeTo(OutputStream output) throws IOException;
  }

  Storage child(String name);

  /** @return null if the file does not exist */
  String read(String name) throws IOException;

  InputStream open(String name) throws IOException;

  /** Atomic and durable. Creates the file's directory. */
  void write(String name, Content content) throws IOException;

  default void write(String name, String text) throws IOException {
    write(name, output -> output.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Copies a file of another directory to the same name in this one. */
  default void copy(Storage source, String name) throws IOException {
    write(name, output -> source.writeFileTo(name, output));
  }

  default void writeFileTo(String name, OutputStream output) throws IOException {
    try (InputStream input = open(name)) {
      byte[] buffer = new byte[1 << 16];
      for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) output.write(buffer, 0, count);
    }
  }

  /** The entries of the directory; empty if it does not exist. */
  List<String> names() throws IOException;

  /** The files at any depth; empty if the directory does not exist. */
  List<String> files() throws IOException;

  /** Moves a file, and replaces the target. */
  void move(String from, String to) throws IOException;

  /** Deletes a file, or a directory with its content, if it exists. */
  void delete(String name) throws IOException;
}
