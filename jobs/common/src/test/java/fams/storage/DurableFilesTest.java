package fams.storage;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class DurableFilesTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void onlySparksLocalDirectoriesAreScratch() throws IOException {
    File local = folder.newFolder("local");
    String directories = folder.newFolder() + "," + Files.createSymbolicLink(local.toPath().resolveSibling("link"), local.toPath());
    assertTrue(DurableFiles.isScratch(new File(local, "store/1.sst"), directories));
    assertFalse(DurableFiles.isScratch(new File(local + "-output/1.parquet"), directories));
    assertFalse(DurableFiles.isScratch(new File("output/1.parquet"), directories));
  }
}
