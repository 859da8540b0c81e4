package fams.streaming;

import fams.records.Records;
import fams.site.Site;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.apache.commons.lang3.SerializationUtils;

/** A calculator without Kafka and Spark. */
final class Calculation {
  static final String VISITORS = ",'count':'visitors'";
  static final int TOP = 3;

  Totals totals;
  HotLists lists;
  Site site;
  int day;
  long clockMs = Records.NOON;
  private final Function<List<String>, Site> reader;

  Calculation(String rules, Function<List<String>, Site> reader) {
    this.reader = reader;
    start(Snapshot.empty(1, SnapshotTest.offsets(0)), rules);
  }

  Calculation(String rules) {
    this(rules, saved -> null);
  }

  void start(Snapshot snapshot, String rules) {
    site = reader.apply(snapshot.details.sitePages);
    lists = new HotLists(Records.rules(rules), new Weights(1, 0, 0), TOP, site);
    totals = new Totals(snapshot, lists);
  }

  byte[] snapshot() throws Exception {
    return SnapshotCodec.write(totals.snapshot(1, true));
  }

  void restart(String rules) throws Exception {
    start(SnapshotCodec.read(snapshot()), rules);
  }

  String view(int visitor, String page) {
    String address = "198." + (visitor >> 16) + "." + (visitor >> 8 & 255) + "." + (visitor & 255);
    return address + " - - [" + (17 + day) + "/Apr/2015:12:00:00 +0000] \"GET " + page + " HTTP/1.1\" 200 5 \"-\" \"Mozilla/5.0\"";
  }

  List<Sums> batch(List<String> lines) {
    String date = "2015-04-" + (17 + day);
    Sums sums = new Sums(new Counting(lists.rules, lists.rules.zone, lists.weights, 1, date, totals.position().day));
    for (String line : lines) sums.add(Records.bytes(line));
    List<Sums> received = Collections.singletonList(SerializationUtils.clone(sums));
    totals.add(clockMs, date, SnapshotTest.offsets(totals.position().next.get(0) + lines.size()), received);
    return received;
  }

  Ranking ranking() {
    return lists.rankingOf(totals);
  }
}
