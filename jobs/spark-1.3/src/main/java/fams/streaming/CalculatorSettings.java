package fams.streaming;

/** The calculator's settings on Kafka 0.8.2.1, where it commits to ZooKeeper. */
final class CalculatorSettings extends BaseCalculatorSettings {
  private static final int FETCH_OVERHEAD_BYTES = 64 * 1024;
  private static final int MIN_FETCH_BYTES = 4 << 20;

  final String zookeeper;
  final String root;

  CalculatorSettings(Settings settings) {
    super(settings);
    zookeeper = settings.text("zookeeper.connect");
    root = settings.text("root");
  }

  /** A record larger than the fetch size would block the consumer. snapshot.max.bytes reflects the brokers' record size limit. */
  int fetchBytes() {
    return Math.max(MIN_FETCH_BYTES, snapshotMaxBytes + FETCH_OVERHEAD_BYTES);
  }
}
