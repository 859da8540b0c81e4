// Runs simulated worker processes, one after the other, until the connector that crashes them is found.
package fams.connect;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class CrashGuardTest {
  private static final String OUT_OF_MEMORY = "java.lang.OutOfMemoryError: Java heap space";
  private static final List<String> CONNECTORS = List.of("a", "b", "c");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private long now;
  private Set<String> running;

  private CrashGuard boot(String lastCrash) {
    return new CrashGuard(Path.of(folder.getRoot().getPath(), "starts.json"), lastCrash, () -> now);
  }

  private static boolean starts(CrashGuard guard, String connector) {
    try {
      guard.admit(connector);
      return true;
    } catch (ConnectException e) {
      return false;
    }
  }

  /** Runs for ten minutes. @return whether the culprit has crashed the process */
  private boolean crashes(CrashGuard guard, Set<String> culprits, long afterMs) {
    Map<String, Long> startedAt = new HashMap<>();
    running = startedAt.keySet();
    for (long end = now + 600_000; now < end; now += 2000) {
      for (String name : CONNECTORS) if (!startedAt.containsKey(name) && starts(guard, name)) startedAt.put(name, now);
      guard.tick();
      if (culprits.stream().anyMatch(name -> now - startedAt.getOrDefault(name, Long.MAX_VALUE) >= afterMs)) return true;
    }
    return false;
  }

  private int crashesUntilStable(Set<String> culprits, long afterMs) {
    int count = 0;
    while (count < 10 && crashes(boot(count == 0 ? null : OUT_OF_MEMORY), culprits, afterMs)) count++;
    boot(null).onStop();
    return count;
  }

  @Test
  public void findsTheCulpritWhateverItsPositionAndDelay() {
    for (String culprit : CONNECTORS)
      for (long afterMs : List.of(0L, 8000L, 30_000L, 100_000L)) {
        assertEquals(2, crashesUntilStable(Set.of(culprit), afterMs));
        assertEquals(CONNECTORS.stream().filter(name -> !name.equals(culprit)).toList(), running.stream().sorted().toList());
      }
  }

  @Test
  public void findsTwoCulprits() {
    assertEquals(3, crashesUntilStable(Set.of("a", "c"), 4000));
    assertEquals(Set.of("b"), running);
  }

  @Test
  public void startsEverythingAtOnceAfterAKill() {
    crashes(boot(null), Set.of("a"), 0);
    CrashGuard next = boot(null);
    assertTrue(CONNECTORS.stream().allMatch(name -> starts(next, name)));
  }

  @Test
  public void startsEverythingAgainAfterASingleCrash() {
    crashes(boot(null), Set.of("a"), 0);
    assertFalse(crashes(boot(OUT_OF_MEMORY), Set.of(), 0));
    assertEquals(Set.copyOf(CONNECTORS), running);
  }

  @Test
  public void startsACulpritAgainOnRequest() {
    crashes(boot(null), Set.of("a"), 0);
    crashes(boot(OUT_OF_MEMORY), Set.of("a"), 0);
    CrashGuard guard = boot(OUT_OF_MEMORY);
    assertFalse(starts(guard, "a"));
    guard.release("a");
    assertTrue(starts(guard, "a"));
  }

  @Test
  public void neverHoldsBackTheMirror() {
    for (int i = 0; i < 4; i++) assertTrue(starts(boot(OUT_OF_MEMORY), "fams-ops-mirror-records"));
  }

  @Test
  public void tellsACrashFromAKillAndFromAnEarlierCrash() {
    String started = "The Connect worker is starting.\n";
    String crash = started + "Terminating due to " + OUT_OF_MEMORY + "\nT fams-ops: ended with status 3 after 9 s; next start in 1 s\n";
    assertEquals("out of memory: Java heap space", ProcessExit.crashIn(crash));
    assertNull(ProcessExit.crashIn(crash + started));
    assertNull(ProcessExit.crashIn(crash + started + "T fams-ops: ended with status 137 (signal KILL) after 9 s; next start in 1 s\n"));
    assertEquals("the JVM exited with status 134 (signal ABRT)", ProcessExit.crashIn(started + "T fams-ops: ended with status 134 (signal ABRT) after 9 s"));
  }
}
