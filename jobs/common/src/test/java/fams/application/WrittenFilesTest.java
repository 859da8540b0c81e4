package fams.application;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class WrittenFilesTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path path(String name) {
    return folder.getRoot().toPath().resolve(name);
  }

  private String describeWith(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(path(name).getParent());
      Files.createFile(path(name));
    }
    return WrittenFiles.find(path("work"), path("v")).toString();
  }

  @Test
  public void namesTheTopmostEntriesThatWereNotInstalled() throws IOException {
    assertEquals("{}", describeWith("v/code/data/in.csv", "v/shipped/code/data/in.csv", "v/code/__pycache__/a.pyc"));
    Files.createDirectories(path("work/empty/inner"));
    Files.createSymbolicLink(path("work/data"), path("v/code/data"));
    assertEquals("{}", describeWith());
    assertEquals("{\"work\":\"a.db, out\",\"code\":\"data/table\"}", describeWith("work/a.db", "work/out/1", "v/code/data/table/1"));
  }

  @Test
  public void limitsTheNames() throws IOException {
    assertEquals("{\"work\":\"1, 2, 3, 4, 5 and more\"}", describeWith("work/1", "work/2", "work/3", "work/4", "work/5", "work/6", "work/7"));
  }
}
