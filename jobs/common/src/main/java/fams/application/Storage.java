package fams.application;

import java.io.IOException;
import java.util.List;

/** The checkpoint's directory. */
interface Storage {
  /** @return null if the file does not exist */
  String read(String name) throws IOException;

  /** Atomic and durable. Creates the directory. */
  void write(String name, String text) throws IOException;

  /** Empty if the directory does not exist. */
  List<String> names() throws IOException;

  /** Deletes the directory with its content. */
  void delete() throws IOException;
}
