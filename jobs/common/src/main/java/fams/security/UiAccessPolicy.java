package fams.security;

import fams.application.Secrets;
import fams.daemon.Daemons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Decides which requests the Spark web UIs serve, and what they mask. Logs, job descriptions and errors can hold records that Kafka's ACLs
 * protect, so a client that is not on the allowlist gets at most the master's overview. Pages whose secrets cannot be masked are always
 * blocked, and so are kill links, because any site open in the same browser could request them (CSRF).
 */
public final class UiAccessPolicy {
  enum Ui { MASTER, WORKER, DRIVER }

  /** The system property with the path of the allowlist. */
  static final String ALLOWLIST_PROPERTY = "fams.doors.visitors";
  /** The system property with the networks that may open only the master's overview, separated by commas. */
  private static final String OVERVIEW_PROPERTY = "fams.ui.overview";
  /** The front page, the same as JSON, and its styles, scripts and images. */
  private static final Pattern OVERVIEW = Pattern.compile("/|/json/?|/static(/\\w[\\w.-]*)+");
  private final IpAllowlist allowlist;
  private final IpAllowlist overviewClients;
  private final Ui ui;

  public UiAccessPolicy() throws IOException {
    this(Files.readAllLines(Paths.get(System.getProperty(ALLOWLIST_PROPERTY))), Arrays.asList(System.getProperty(OVERVIEW_PROPERTY, "").split(",")),
        Daemons.isMaster() ? Ui.MASTER : Daemons.isWorker() ? Ui.WORKER : Ui.DRIVER);
  }

  UiAccessPolicy(List<String> allowed, List<String> allowedOverview, Ui ui) throws IOException {
    allowlist = new IpAllowlist(allowed);
    overviewClients = new IpAllowlist(allowedOverview);
    this.ui = ui;
  }

  /**
   * @param path URL-decoded, as the server uses it for routing
   * @param parameters gives null for one that the request does not have
   * @return the reason to deny the request, or null to allow it
   */
  public String denialReason(String path, UnaryOperator<String> parameters, String clientAddress) {
    List<String> segments = Arrays.asList(path.replaceAll(";[^/]*", "").split("/"));
    boolean opensOverview = ui == Ui.MASTER && OVERVIEW.matcher(path).matches() && overviewClients.contains(clientAddress);
    if (!opensOverview && !allowlist.contains(clientAddress))
      return clientAddress + " is not listed in spark.ui.allow in the inventory. List it there, or use an SSH tunnel to a host of the cluster";
    if (segments.contains("environment")) return "The environment page is disabled because it exposes the cluster's security settings";
    if (segments.contains("kill")) return "Kill links are disabled; use fams-ops instead";
    if (ui == Ui.WORKER && segments.contains("json") && !path.matches("/metrics/json/?"))
      return "A worker's JSON page is disabled because it exposes the environment of its executors; use that of the master";
    // The master of Spark 1.3.1 rebuilds a finished application's UI from its event log.
    if (segments.contains("logs") || ui == Ui.MASTER && segments.contains("history") && !segments.contains("not-found"))
      return "Event logs and driver logs are not served because they expose the application's secrets";
    if ((segments.contains("log") || segments.contains("logPage")) && (ui == Ui.DRIVER || !namesExecutorLog(parameters)))
      return "Only the stdout and stderr of executors are served; use \"fams-ops logs\" for other logs";
    return null;
  }

  /** Spark 1.3.1 joins these parameters to a path without checking them, and would serve any file of the cluster's user. */
  private static boolean namesExecutorLog(UnaryOperator<String> parameters) {
    return matches(parameters.apply("appId"), "\\w[\\w.-]*") && matches(parameters.apply("executorId"), "\\d+")
        && matches(parameters.apply("logType"), "stdout|stderr") && parameters.apply("driverId") == null && parameters.apply("self") == null;
  }

  private static boolean matches(String value, String pattern) {
    return value != null && value.matches(pattern);
  }

  /** @return what to mask in the response, or null if it has no text of an application. For workers, see {@link ExecutorProcess} */
  public Secrets secretsAt(String path) {
    return ui == Ui.DRIVER && !path.startsWith("/static/") ? DriverSecrets.secrets() : null;
  }
}
