package fams.records;

import com.clearspring.analytics.hash.MurmurHash;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** One entry of an access log. Its parser sets what the line has. */
public final class Request {
  static final byte[] NONE = {};

  long timeMs = PageView.NO_TIME;
  /** False also for a request line that is not HTTP. */
  boolean isGet;
  int status;
  /** As the client has sent it. */
  byte[] target = NONE;
  /** Null if the log has no such field. */
  byte[] userAgent;
  /** Without a port. */
  byte[] address = NONE;
  byte[] host = NONE;

  /** In lower case and without a port. Empty if neither the log nor the target names it. */
  String virtualHost() {
    String name = text(host.length > 0 ? host : UrlText.authority(target)).toLowerCase(Locale.ROOT);
    int colon = name.lastIndexOf(':');
    if (colon > name.lastIndexOf(']')) name = name.substring(0, colon);
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  public boolean showsUserAgent() {
    return OwnRequests.showsUserAgent(this);
  }

  public boolean hasAddress() {
    return address.length > 0;
  }

  /** False for a private address, and if the log shows a host name or no address. */
  public boolean isFromOutside() {
    return Addresses.isPublic(address);
  }

  /** 0 without an address. */
  public int addressHash() {
    return hasAddress() ? MurmurHash.hash(address, address.length, 0) | 1 : 0;
  }

  /** A visitor is an address with a user agent. Snapshots hold parts of these hashes, so the function must stay. */
  public int visitorHash() {
    int agent = userAgent == null ? 0 : (int) MurmurHash.hash64(userAgent, userAgent.length);
    return (int) (MurmurHash.hash64(address, address.length, agent) >>> 32);
  }

  /** For `feed --plan`. A field that the line lacks is empty. */
  public Map<String, String> describe() {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("time", timeMs == PageView.NO_TIME ? "" : Instant.ofEpochMilli(timeMs).toString());
    fields.put("address", text(address));
    fields.put("host", virtualHost());
    fields.put("target", text(target));
    fields.put("status", Integer.toString(status));
    fields.put("userAgent", userAgent == null ? "" : text(userAgent));
    return fields;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
