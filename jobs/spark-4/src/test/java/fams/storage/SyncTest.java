package fams.storage;

import static org.junit.Assert.assertEquals;

import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class SyncTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** Spark uploads an SST file with this call. */
  @Test
  public void syncsACopiedFileWithItsChecksumsAndDirectories() throws IOException {
    Map<String, String> properties = new HashMap<>();
    GuardedLocalFileSystem.enableSync(properties);
    Configuration conf = new Configuration();
    properties.forEach((key, value) -> conf.set(key.replace("spark.hadoop.", ""), value));
    String root = folder.newFolder().toString();
    File events = folder.newFile();
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      FileSystem.getLocal(conf).copyFromLocalFile(new Path(folder.newFile().toURI()), new Path(root, "SSTs/1.sst"));
      recording.dump(events.toPath());
    }
    List<String> synced = RecordingFile.readAllEvents(events.toPath()).stream().map(event -> event.getString("path")).sorted().toList();
    assertEquals(List.of(root, root + "/SSTs", root + "/SSTs/.1.sst.crc", root + "/SSTs/1.sst"), synced);
  }
}
