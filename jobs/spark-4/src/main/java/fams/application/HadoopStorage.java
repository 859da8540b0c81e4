package fams.application;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.StreamCapabilities;

/** A directory on S3, where writing an object is atomic. */
final class HadoopStorage implements Storage {
  interface Client {
    FileSystem get() throws IOException;
  }

  private final Path directory;
  private final Client client;

  HadoopStorage(Path directory, Client client) {
    this.directory = directory;
    this.client = client;
  }

  /** The launcher's own client. It is not from Hadoop's cache, which would give its timeouts to the application. */
  static Client clientFor(String url, Map<String, String> sparkProperties) {
    return new Client() {
      private FileSystem files;

      @Override
      public synchronized FileSystem get() throws IOException {
        if (files != null) return files;
        Configuration conf = new Configuration();
        sparkProperties.forEach((key, value) -> conf.set(key.substring("spark.hadoop.".length()), value));
        // By default, S3A retries for minutes, and the state could not say why the application waits.
        conf.set("fs.s3a.retry.limit", "1");
        conf.set("fs.s3a.attempts.maximum", "1");
        conf.set("fs.s3a.connection.establish.timeout", "5s");
        conf.set("fs.s3a.connection.timeout", "15s");
        files = FileSystem.newInstance(new Path(url).toUri(), conf);
        return files;
      }
    };
  }

  private Path pathOf(String name) {
    return new Path(directory + "/" + name);
  }

  @Override
  public Storage child(String name) {
    return new HadoopStorage(pathOf(name), client);
  }

  @Override
  public String read(String name) throws IOException {
    try (InputStream input = open(name)) {
      return new String(input.readAllBytes(), StandardCharsets.UTF_8);
    } catch (FileNotFoundException e) {
      return null;
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    return client.get().open(pathOf(name));
  }

  @Override
  public void write(String name, Content content) throws IOException {
    try (FSDataOutputStream output = client.get().create(pathOf(name), true)) {
      try {
        content.writeTo(output);
      } catch (IOException | RuntimeException e) {
        // Closing the stream would store the part that was written.
        if (output.hasCapability(StreamCapabilities.ABORTABLE_STREAM)) output.abort();
        throw e;
      }
    }
  }

  @Override
  public List<String> names() throws IOException {
    try {
      return Arrays.stream(client.get().listStatus(directory)).map(status -> status.getPath().getName()).toList();
    } catch (FileNotFoundException e) {
      return List.of();
    }
  }

  @Override
  public List<String> files() throws IOException {
    String prefix = directory.toUri().getPath() + "/";
    List<String> names = new ArrayList<>();
    try {
      for (var found = client.get().listFiles(directory, true); found.hasNext();) {
        String path = found.next().getPath().toUri().getPath();
        if (path.startsWith(prefix)) names.add(path.substring(prefix.length()));
      }
    } catch (FileNotFoundException e) {
      return List.of();
    }
    return names;
  }

  @Override
  public void move(String from, String to) throws IOException {
    delete(to);
    client.get().mkdirs(pathOf(to).getParent());
    if (!client.get().rename(pathOf(from), pathOf(to))) throw new IOException("cannot rename " + pathOf(from));
  }

  @Override
  public void delete(String name) throws IOException {
    client.get().delete(pathOf(name), true);
  }
}
