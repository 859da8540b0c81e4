package fams.streaming;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Collections;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class JobExitTest {
  private static final String SECRET = "0123456789abcdef";

  @Rule public final TemporaryFolder directory = new TemporaryFolder();

  public static final class FailingJob {
    public static void main(String[] arguments) {
      new RunRecord(Paths.get("record")).put("refused", "rejected " + SECRET);
      StateFile file = new StateFile("state", "h1");
      new JobExit((state, reason) -> file.write(file.state(state, reason).put("lastError", "timed out with " + SECRET)))
          .with(new RuntimeException("task failed with " + SECRET, new IOException("rejected " + SECRET)));
    }
  }

  @Test
  public void noReportOfAFailureHoldsTheSecret() throws Exception {
    String output = ChildJvm.run(directory.getRoot(), Collections.singletonList("-Dspark.authenticate.secret=" + SECRET), FailingJob.class);
    for (String text : new String[] {output, read("state"), read("record")}) {
      assertTrue(text, text.contains("rejected ***"));
      assertFalse(text, text.contains(SECRET));
    }
  }

  private String read(String name) throws IOException {
    return new String(Files.readAllBytes(new File(directory.getRoot(), name).toPath()), StandardCharsets.UTF_8);
  }
}
