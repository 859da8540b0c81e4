// Replaces a plugin under a started worker, as provision does before the rolling restart.
package fams.connect;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class PluginSnapshotTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static void install(Path plugin, String jar) throws IOException {
    Files.writeString(Files.createDirectories(plugin.resolve("lib")).resolve(jar), jar);
  }

  @Test
  public void keepsTheJarsOfAReplacedPluginUntilTheNextStart() throws IOException {
    Path plugin = folder.newFolder("bundles").toPath().resolve("plugin-postgres");
    Path target = folder.newFolder("run").toPath().resolve("connect-plugins");
    install(plugin, "postgres-1.jar");
    Path loaded = PluginSnapshot.take(List.of(plugin), target).get(0);

    Files.delete(plugin.resolve("lib/postgres-1.jar"));
    install(plugin, "postgres-2.jar");
    assertEquals("postgres-1.jar", Files.readString(loaded.resolve("lib/postgres-1.jar")));
    assertFalse(Files.exists(loaded.resolve("lib/postgres-2.jar")));

    assertEquals(List.of(loaded), PluginSnapshot.take(List.of(plugin), target));
    assertEquals("postgres-2.jar", Files.readString(loaded.resolve("lib/postgres-2.jar")));
    assertFalse(Files.exists(loaded.resolve("lib/postgres-1.jar")));
  }

  @Test
  public void releasesTheFilesOfARemovedPlugin() throws IOException {
    Path plugin = folder.newFolder("plugin-postgres").toPath();
    Path target = folder.newFolder("run").toPath().resolve("connect-plugins");
    install(plugin, "postgres-1.jar");
    PluginSnapshot.take(List.of(plugin), target);
    assertEquals(List.of(), PluginSnapshot.take(List.of(), target));
    assertFalse(Files.exists(target));
  }
}
