package fams.records;

import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** Rules and records for the tests. JSON is written with single quotes. */
public final class Records {
  public static final long NOON = Instant.parse("2015-04-17T12:00:00Z").toEpochMilli();
  static final String TIME = "[17/Apr/2015:20:00:00 +0800]";

  private Records() {}

  /** @param more further keys, each after a comma */
  public static Rules rules(String more) {
    return Rules.of(json("{'formats':['access-log','json'],'zone':'UTC','staticExtensions':['css'],'crawlers':['Googlebot','\\ncurl']" + more + "}"));
  }

  public static String json(String text) {
    return text.replace('\'', '"');
  }

  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String get(String target) {
    return line("GET " + target + " HTTP/1.1", 200, "Mozilla/5.0");
  }

  static String line(String request, int status, String agent) {
    return "192.0.2.1 - - " + TIME + " \"" + request + "\" " + status + " 512 \"-\" \"" + agent + "\"";
  }

  static PageView read(Rules rules, String line) {
    return new RecordReader(rules).read(bytes(line), PageView.NO_TIME);
  }

  /** The page, or the reason why the record does not count. */
  static String outcome(Rules rules, String line) {
    PageView view = read(rules, line);
    return view.skip == null ? view.page : view.skip.label;
  }
}
