package fams.publish;

import java.net.InetSocketAddress;
import java.util.List;

/** streaming.calculator.publish of the inventory. */
public final class PublishSettings {
  final InetSocketAddress address;
  final List<String> origins;
  /** `host:port` of the other calculators. */
  final List<String> peers;
  final String script;
  final long intervalMs;

  public PublishSettings(InetSocketAddress address, List<String> origins, List<String> peers, String script, long intervalMs) {
    this.address = address;
    this.origins = origins;
    this.peers = peers;
    this.script = script;
    this.intervalMs = intervalMs;
  }
}
