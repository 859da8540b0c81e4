package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import fams.application.Workload.Phase;
import java.net.URI;
import java.util.List;
import org.junit.Test;

public class QueriesTest {
  private record Run(boolean isActive, boolean isReady, boolean hasProcessedRows, boolean hasFailed) implements Queries.Progress {}

  private static final Run STARTING = new Run(true, false, false, false);
  private static final Run IDLE = new Run(true, true, false, false);
  private static final Run WORKING = new Run(true, true, true, false);
  private static final Run STOPPED = new Run(false, false, false, false);
  private static final Run FAILED_EARLY = new Run(false, true, false, true);
  private static final Run FAILED_LATER = new Run(false, true, true, true);

  private static Phase phaseOf(Run... queries) {
    return Queries.phaseOf(List.of(queries), 60_000);
  }

  @Test
  public void theQueryWithTheLeastProgressDecidesThePhase() {
    assertEquals(Phase.STARTING, phaseOf(WORKING, STARTING));
    assertEquals(Phase.READY, phaseOf(WORKING, IDLE));
    assertEquals(Phase.READY, phaseOf(WORKING, STOPPED));
    assertEquals(Phase.PROVEN, phaseOf(WORKING, WORKING));
  }

  @Test
  public void anApplicationThatHasJustStartedAQueryMayStartAnother() {
    assertEquals(Phase.STARTING, Queries.phaseOf(List.of(WORKING), 100));
  }

  @Test
  public void onlyAFailureBeforeTheFirstRowsCountsAgainstTheVersion() {
    assertEquals(Phase.STARTING, phaseOf(WORKING, FAILED_EARLY));
    assertEquals(Phase.PROVEN, phaseOf(WORKING, FAILED_LATER));
    assertTrue(Queries.hasFailedAfterProgress(List.of(IDLE, FAILED_LATER)));
    assertFalse(Queries.hasFailedAfterProgress(List.of(FAILED_EARLY, FAILED_LATER)));
    assertFalse(Queries.hasFailedAfterProgress(List.of(WORKING)));
  }

  @Test
  public void aCheckpointIsSharedInABucketOrBelowTheSharedDirectory() {
    assertTrue(Queries.isShared(URI.create("s3a://bucket/totals"), ""));
    assertTrue(Queries.isShared(URI.create("file:/mnt/spark/totals"), "/mnt/spark"));
    assertFalse(Queries.isShared(URI.create("file:/mnt/spark-old/totals"), "/mnt/spark"));
    assertFalse(Queries.isShared(URI.create("file:/tmp/totals"), ""));
  }
}
