package fams.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.execution.streaming.checkpointing.FileContextBasedCheckpointFileManager;

/**
 * Spark's default manager of checkpoint files, with two additions. It syncs local files, which Hadoop does not, so that a power cut leaves
 * no empty ones. And it shows where each batch begins and ends, which is the only place to stop a query without repeating records.
 */
public final class DurableCheckpointFiles extends FileContextBasedCheckpointFileManager {
  public DurableCheckpointFiles(Path path, Configuration conf) {
    super(path, conf);
  }

  @Override
  public FSDataOutputStream createTempFile(Path path) {
    if (path.getParent().getName().equals("offsets")) Queries.beforeBatch(path.getParent().getParent());
    return super.createTempFile(path);
  }

  @Override
  public void renameTempFile(Path source, Path target, boolean overwriteIfPossible) {
    boolean isOnDisk = "file".equals(fc().makeQualified(target).toUri().getScheme());
    if (isOnDisk) {
      sync(source);
      sync(new Path(source.getParent(), "." + source.getName() + ".crc"));
    }
    super.renameTempFile(source, target, overwriteIfPossible);
    if (isOnDisk) sync(target.getParent());
    if (target.getParent().getName().equals("commits") && target.getName().matches("\\d+"))
      Queries.afterBatch(target.getParent().getParent(), Long.parseLong(target.getName()));
  }

  private static void sync(Path path) {
    java.nio.file.Path local = Paths.get(path.toUri().getPath());
    try {
      if (Files.exists(local)) LocalFiles.sync(local);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
