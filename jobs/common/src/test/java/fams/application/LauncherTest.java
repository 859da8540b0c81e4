package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import fams.application.Workload.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class LauncherTest {
  private static final Hold OUTAGE = new Hold(Hold.Cause.UNAVAILABLE, "Kafka does not respond");
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** What an exit means for a version on trial. */
  private String verdictAt(Hold hold, Phase phase, boolean hasFailedAfterProgress) throws IOException {
    Path run = folder.newFolder().toPath();
    Path version = Files.createDirectories(run.resolve("app.versions/new"));
    LocalFiles.replace(version.resolve("version.properties"), "", false);
    LocalFiles.replace(run.resolve("app.trial"), "new", false);
    LocalFiles.replace(run.resolve("app.properties"), "run=" + run + "/app", false);
    Files.createSymbolicLink(run.resolve("app.current"), version);
    Versions versions = new Versions(new LaunchSettings(run.resolve("app.properties")));
    Launcher.concludeTrial(versions, hold, new Workload() {
      @Override
      public Phase phase() {
        return phase;
      }

      @Override
      public boolean hasFailedAfterProgress() {
        return hasFailedAfterProgress;
      }
    });
    return Files.exists(run.resolve("app.trial")) ? "failed" : versions.wasProven() ? "proven" : "undecided";
  }

  @Test
  public void findsAnExceptionOnlyAtTheEndOfTheOutput() {
    OutputTail tail = new OutputTail();
    for (String line : new String[] {"Traceback (most recent call last):", "KeyError: 'price'", "closing"}) tail.add(line);
    assertEquals("KeyError: 'price'", tail.finalException());
    for (String line : new String[] {"imported 7 rows", "errors: 0"}) tail.add(line);
    assertEquals(null, tail.finalException());
  }

  @Test
  public void aVersionFailsItsTrialIfItExitsBeforeItHasProcessedRecords() throws IOException {
    assertEquals("failed", verdictAt(null, Phase.STARTING, false));
    assertEquals("failed", verdictAt(null, Phase.READY, false));
    assertEquals("proven", verdictAt(null, Phase.PROVEN, false));
  }

  @Test
  public void anExitThatAnEarlierVersionWouldNotPreventDecidesNothing() throws IOException {
    assertEquals("undecided", verdictAt(OUTAGE, Phase.STARTING, false));
    assertEquals("undecided", verdictAt(OUTAGE, Phase.PROVEN, false));
    assertEquals("undecided", verdictAt(null, Phase.READY, true));
  }

  @Test
  public void anOutageHoldsOnlyAnApplicationThatHasNotStarted() {
    assertTrue(Launcher.isHeld(OUTAGE, false));
    assertFalse(Launcher.isHeld(OUTAGE, true));
    assertTrue(Launcher.isHeld(new Hold(Hold.Problem.OTHER_TOPIC, "/state", "has read another topic"), true));
    assertFalse(Launcher.isHeld(null, false));
  }

  @Test
  public void aProgramIsBlamedForAnErrorOrAnUnwantedEndButNotForASignal() {
    assertTrue(Launcher.isOwnFailure(1, false));
    assertTrue(Launcher.isOwnFailure(0, true));
    assertFalse(Launcher.isOwnFailure(0, false));
    assertFalse(Launcher.isOwnFailure(137, true));
    assertFalse(Launcher.isOwnFailure(143, true));
  }
}
