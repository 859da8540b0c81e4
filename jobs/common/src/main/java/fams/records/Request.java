package fams.records;

/** One entry of an access log. */
final class Request {
  final long timeMs;
  /** False also for a request line that is not HTTP. */
  final boolean isGet;
  final int status;
  /** As the client has sent it. */
  final byte[] target;
  /** Empty if the log has none. */
  final byte[] userAgent;

  Request(long timeMs, boolean isGet, int status, byte[] target, byte[] userAgent) {
    this.timeMs = timeMs;
    this.isGet = isGet;
    this.status = status;
    this.target = target;
    this.userAgent = userAgent;
  }
}
