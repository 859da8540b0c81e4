package fams.records;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Finds the client's address in the fields of an access log. */
final class Addresses {
  /** A user's name can have spaces, and a syslog header precedes the address. */
  private static final int MAX_WORDS = 8;
  /** In the common format, the identity and the user follow the client. */
  private static final int CLIENT_WORD = 3;
  private static final byte[] IPV4_MAPPED = "::ffff:".getBytes(StandardCharsets.US_ASCII);

  private Addresses() {}

  /** The first of a list of proxies, without the port, which differs for each connection. Empty for `-`. */
  static byte[] clientIn(byte[] text, int from, int to) {
    int end = UrlText.indexOf(text, from, to, ',');
    if (end == from || end == from + 1 && text[from] == '-') return Request.NONE;
    if (text[from] == '[') return Arrays.copyOfRange(text, from + 1, UrlText.indexOf(text, from, end, ']'));
    int colon = UrlText.indexOf(text, from, end, ':');
    return Arrays.copyOfRange(text, from, UrlText.indexOf(text, colon + 1, end, ':') < end ? end : colon);
  }

  /** Reads `[HOST] CLIENT IDENTITY USER`, which ends at `to`. The client is the last IP address, or else a name in its usual place. */
  static void readPrefix(byte[] line, int to, Request request) {
    int client = -1;
    for (int word = 1, start = to; word <= MAX_WORDS && start > 0; word++) {
      int end = start - 1;
      start = wordStart(line, end);
      boolean isAddress = isIpAddress(line, start, end);
      if (isAddress || word == CLIENT_WORD) client = start;
      if (isAddress) break;
    }
    if (client < 0) return;
    while (client > 1 && line[client - 2] == ',') client = wordStart(line, client - 1);
    int end = client;
    while (end < to && !isBlank(line[end])) end++;
    request.address = clientIn(line, client, end);
    if (client > 1 && line[client - 2] != ':' && line[client - 2] != '-') request.host = Arrays.copyOfRange(line, wordStart(line, client - 1), client - 1);
  }

  /** Whether it is an IP address that is routed on the internet. InetAddress is slower, and looks up whatever is not a literal. */
  static boolean isPublic(byte[] address) {
    if (!isIpAddress(address, 0, address.length)) return false;
    int colon = UrlText.indexOf(address, 0, address.length, ':');
    // Global unicast is 2000::/3.
    if (colon == 4 && (address[0] == '2' || address[0] == '3')) return true;
    int start = colon == address.length ? 0 : LogTemplate.startsWith(address, 0, address.length, IPV4_MAPPED) ? IPV4_MAPPED.length : address.length;
    int dot = UrlText.indexOf(address, start, address.length, '.');
    if (dot == address.length) return false;
    long first = NumberParser.parseLong(address, start, dot);
    long second = NumberParser.parseLong(address, dot + 1, UrlText.indexOf(address, dot + 1, address.length, '.'));
    boolean isPrivate = first == 10 || first == 172 && second >> 4 == 1 || first == 192 && second == 168;
    boolean isLocal = first == 127 || first == 169 && second == 254 || first == 100 && second >> 6 == 1;
    return first > 0 && first < 224 && !isPrivate && !isLocal;
  }

  private static int wordStart(byte[] line, int end) {
    int start = end;
    while (start > 0 && !isBlank(line[start - 1])) start--;
    return start;
  }

  private static boolean isBlank(byte b) {
    return b == ' ' || b == '\t';
  }

  /** False for a time of day. */
  private static boolean isIpAddress(byte[] line, int from, int to) {
    int dots = 0;
    int colons = 0;
    for (int i = from; i < to; i++) {
      if (line[i] == '.') dots++;
      else if (line[i] == ':') colons += i > from && line[i - 1] == ':' ? 2 : 1;
      else if (Character.digit(line[i], 16) < 0 && line[i] != '[' && line[i] != ']') return false;
    }
    return dots == 3 || colons >= 3;
  }
}
