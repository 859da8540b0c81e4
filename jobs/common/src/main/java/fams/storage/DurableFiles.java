package fams.storage;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.fs.FSDataOutputStream;

/** Hadoop does not sync local files, so after a power cut a committed batch could refer to empty SST files or output files. */
final class DurableFiles {
  private DurableFiles() {}

  /** RocksDB's working copy is in Spark's local directories, and no restart reads it. */
  static boolean isScratch(File file, String localDirectories) throws IOException {
    if (localDirectories == null) return false;
    for (String directory : localDirectories.split(","))
      if (file.getCanonicalFile().toPath().startsWith(new File(directory).getCanonicalPath())) return true;
    return false;
  }

  static FSDataOutputStream syncedOnClose(FSDataOutputStream output, File file, File checksums) throws IOException {
    return new FSDataOutputStream(output, null) {
      private boolean isClosed;

      @Override
      public void close() throws IOException {
        if (isClosed) return;
        isClosed = true;
        super.close();
        if (file.isFile()) force(file);
        if (checksums.isFile()) force(checksums);
        syncEntry(file);
      }
    };
  }

  static List<File> missingDirectories(File directory) {
    List<File> missing = new ArrayList<>();
    for (File above = directory; above != null && !above.exists(); above = above.getParentFile()) missing.add(above);
    return missing;
  }

  /** Syncs the name of a file or a directory. */
  static void syncEntry(File file) {
    try {
      force(file.getParentFile());
    } catch (IOException e) {
      // Some network file systems cannot sync a directory, and a writable one need not be readable.
    }
  }

  private static void force(File file) throws IOException {
    try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
