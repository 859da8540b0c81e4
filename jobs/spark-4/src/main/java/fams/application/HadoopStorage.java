package fams.application;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** A checkpoint on S3, where writing an object is atomic. */
final class HadoopStorage implements Storage {
  private final Path directory;
  private final Configuration conf = new Configuration();
  private FileSystem files;

  HadoopStorage(String url, Map<String, String> sparkProperties) {
    directory = new Path(url);
    sparkProperties.forEach((key, value) -> conf.set(key.substring("spark.hadoop.".length()), value));
    // By default, S3A retries for minutes, and the state could not say why the application waits.
    conf.set("fs.s3a.retry.limit", "1");
    conf.set("fs.s3a.attempts.maximum", "1");
    conf.set("fs.s3a.connection.establish.timeout", "5s");
    conf.set("fs.s3a.connection.timeout", "15s");
  }

  /** Not from Hadoop's cache, which would give these timeouts to the application. */
  private synchronized FileSystem files() throws IOException {
    if (files == null) files = FileSystem.newInstance(directory.toUri(), conf);
    return files;
  }

  @Override
  public String read(String name) throws IOException {
    try (InputStream input = files().open(new Path(directory, name))) {
      return new String(input.readAllBytes(), StandardCharsets.UTF_8);
    } catch (FileNotFoundException e) {
      return null;
    }
  }

  @Override
  public void write(String name, String text) throws IOException {
    try (OutputStream output = files().create(new Path(directory, name), true)) {
      output.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public List<String> names() throws IOException {
    try {
      return Arrays.stream(files().listStatus(directory)).map(status -> status.getPath().getName()).toList();
    } catch (FileNotFoundException e) {
      return List.of();
    }
  }

  @Override
  public void delete() throws IOException {
    files().delete(directory, true);
  }
}
