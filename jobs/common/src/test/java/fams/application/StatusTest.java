package fams.application;

import static org.junit.Assert.assertEquals;

import org.junit.Test;

public class StatusTest {
  @Test
  public void theCauseOfAQuotedTracebackIsItsLastException() {
    Exception proxy = new IllegalStateException("Return Message: Traceback (most recent call last):\n  File \"job.py\", line 3\nOSError: db down\n");
    assertEquals("OSError: db down", Status.rootCauseOf(new RuntimeException("query failed", proxy)));
  }
}
