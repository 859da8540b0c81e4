package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

import org.junit.Test;

public class CrashedStepTest {
  private static final String TRACEBACK = "Traceback (most recent call last):\n  File \"job.py\", line 9, in ";

  private static String crashIn(String step) {
    OutputTail tail = new OutputTail();
    for (String line : ("step 1\n" + step).split("\n")) tail.add(line);
    for (int i = 0; i < 100; i++) tail.add("a later step");
    return tail.crash();
  }

  @Test
  public void findsAnUncaughtExceptionBeforeTheOutputOfLaterSteps() {
    assertEquals("KeyError: 1", crashIn(TRACEBACK + "<module>\n    main()\n  File \"job.py\", line 2, in main\n    a[1]\nKeyError: 1"));
    assertEquals("TypeError: a is null", crashIn("TypeError: a is null\n    at main (job.js:1:1)\n\nNode.js v26.1.0"));
  }

  @Test
  public void findsTheLastWordsOfOtherRuntimesAndOfShells() {
    String[] lines = {"Exception in thread \"main\" java.lang.NullPointerException", "panic: no config", "SyntaxError: invalid syntax",
        "python3: can't open file 'job.py': [Errno 2] No such file or directory", "job.sh: 3: psql: not found",
        "./job.sh: line 3: psql: command not found", "job.sh: line 4:    81 Killed      python3 job.py", "Killed"};
    for (String line : lines) assertEquals(line, crashIn(line));
  }

  @Test
  public void acceptsErrorsThatAStepHasHandled() {
    assertNull(crashIn("ERROR retrying\n" + TRACEBACK + "fetch\n    get()\nTimeoutError: timed out"));
    assertNull(crashIn("java.io.IOException: retrying\n\tat Job.fetch(Job.java:3)\ncustomer 3: not found\nKilled 2 stale sessions"));
  }
}
