package fams.security;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import fams.security.UiAccessPolicy.Ui;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.junit.Test;

public class UiAccessPolicyTest {
  private static final String LOG = "appId=app-20270101-0001&executorId=0&logType=stderr";

  private static UiAccessPolicy policyOf(Ui ui) throws IOException {
    return new UiAccessPolicy(Collections.singletonList("192.0.2.1"), Collections.singletonList("10.0.0.0/8"), ui);
  }

  /** A later parameter replaces an earlier one. */
  private static boolean serves(Ui ui, String url) throws IOException {
    return serves(ui, url, "192.0.2.1");
  }

  private static boolean serves(Ui ui, String url, String client) throws IOException {
    String[] parts = url.split("[?&=]");
    Map<String, String> parameters = new HashMap<>();
    for (int i = 1; i < parts.length; i += 2) parameters.put(parts[i], parts[i + 1]);
    return policyOf(ui).denialReason(parts[0], parameters::get, client) == null;
  }

  @Test
  public void servesOnlyTheMastersOverviewBeyondTheAllowlist() throws IOException {
    for (Ui ui : Ui.values()) {
      for (String path : new String[] {"/", "/json", "/json/", "/static/webui.css"}) {
        assertEquals(ui + path, ui == Ui.MASTER, serves(ui, path, "10.1.2.3"));
        assertFalse(ui + path, serves(ui, path, "192.0.2.2"));
      }
      for (String path : new String[] {"/app/", "/app/json/", "/app/static/x", "/static/../app/", "/metrics/json/", "/proxy/worker-1/", "/jobs/", "/logPage/?" + LOG})
        assertFalse(ui + path, serves(ui, path, "10.1.2.3"));
    }
  }

  @Test
  public void blocksTheJsonPageOfAWorkerOnly() throws IOException {
    for (String path : new String[] {"/json", "/json/", "//json/x", "/json;x/", "/json/metrics/json"}) assertFalse(path, serves(Ui.WORKER, path));
    assertTrue(serves(Ui.WORKER, "/metrics/json/"));
    assertTrue(serves(Ui.MASTER, "/json/"));
  }

  @Test
  public void servesOnlyTheLogsOfExecutors() throws IOException {
    for (String page : new String[] {"/log/?", "/logPage/?"}) {
      assertTrue(serves(Ui.WORKER, page + LOG));
      assertFalse(serves(Ui.WORKER, page));
      assertFalse(serves(Ui.DRIVER, page + LOG));
      for (String other : new String[] {"appId=..", "appId=a/../..", "executorId=0/..", "logType=client.pem", "driverId=..", "self=1"})
        assertFalse(other, serves(Ui.WORKER, page + LOG + "&" + other));
    }
  }

  @Test
  public void blocksWhatCannotBeMasked() throws IOException {
    assertFalse(serves(Ui.DRIVER, "/api/v1/applications/a/environment;x"));
    assertFalse(serves(Ui.DRIVER, "/api/v1/applications/a/logs"));
    assertFalse(serves(Ui.MASTER, "/history/app-1/jobs/"));
    assertTrue(serves(Ui.MASTER, "/history/not-found/"));
  }

  @Test
  public void masksADriversPagesButNotItsScripts() throws IOException {
    assertNotNull(policyOf(Ui.DRIVER).secretsAt("/jobs/static/"));
    assertNull(policyOf(Ui.DRIVER).secretsAt("/static/utils.js"));
  }
}
