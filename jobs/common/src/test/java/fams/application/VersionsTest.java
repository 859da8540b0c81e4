package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class VersionsTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path file(String suffix) {
    return folder.getRoot().toPath().resolve("app." + suffix);
  }

  /** Does what the start script does for a version on trial. */
  private Versions start(String version) throws IOException {
    Path directory = Files.createDirectories(file("versions").resolve(version));
    LocalFiles.replace(directory.resolve("version.properties"), "", false);
    LocalFiles.replace(file("trial"), version, false);
    LocalFiles.replace(file("properties"), "run=" + folder.getRoot() + "/app", false);
    Files.deleteIfExists(file("current"));
    Files.createSymbolicLink(file("current"), directory);
    return new Versions(new LaunchSettings(file("properties")));
  }

  @Test
  public void versionsThatWereOnlyReadyNeverDisplaceTheProvenOne() throws IOException {
    start("proven").markProven();
    for (String version : new String[] {"a", "b", "c"}) start(version).markReady();
    assertEquals("c\nb\nproven\n", LocalFiles.read(file("versions/fallbacks")));
    assertTrue(Files.exists(file("trial")));
  }

  @Test
  public void anUpdateKnowsThatAnEarlierVersionHasRunLong() throws IOException {
    start("scheduled").markProven();
    LocalFiles.replace(file("versions/scheduled/version.properties"), "everyMs=8000", false);
    start("short").markReady();
    assertFalse(start("proven").hasAnyRunLong());
    start("proven").markProven();
    for (String version : new String[] {"a", "b", "c"}) start(version).markReady();
    assertTrue(start("d").hasAnyRunLong());
  }

  @Test
  public void aProvenVersionIsTheOnlyFallbackAlsoWhenItReturns() throws IOException {
    start("proven").markProven();
    start("a").markReady();
    start("proven").markReady();
    assertEquals("proven\n", LocalFiles.read(file("versions/fallbacks")));
    assertFalse(Files.exists(file("trial")));
  }
}
