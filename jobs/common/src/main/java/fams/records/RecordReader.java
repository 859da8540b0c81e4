package fams.records;

import java.nio.charset.StandardCharsets;

/** Reads records in whichever of the configured formats they have. Not thread-safe. */
public final class RecordReader {
  /** Holds the largest rules, which `feed` sends as a line. nginx writes up to 96 KiB: three fields of 8 KiB, each byte as four. */
  public static final int MAX_LINE_BYTES = 1 << 18;
  private static final PageView MALFORMED = PageView.skipped(Skip.MALFORMED);
  private final Rules rules;
  private final PageNameCache names = new PageNameCache();
  /** Null without `logFormat`. */
  private final LogFormatReader format;
  private Request request;

  public RecordReader(Rules rules) {
    this.rules = rules;
    format = rules.logLine == null ? null : new LogFormatReader(rules);
  }

  /** The last record, if it was an entry of an access log, and otherwise null. */
  public Request request() {
    return request;
  }

  /**
   * @param line null for a record without a value
   * @param timestampMs of the Kafka record, or {@link PageView#NO_TIME}. It is the time of a record that names none itself.
   */
  public PageView read(byte[] line, long timestampMs) {
    request = null;
    if (line == null || line.length > MAX_LINE_BYTES) return MALFORMED;
    // Other formats come first: a visitor can end a log line with what the article's format takes for clicks.
    PageView view = rules.readsPublicInput() ? readLogOrEvent(line, timestampMs, true) : null;
    if (view == null && rules.readsArticle) {
      view = PageView.parse(line, names, timestampMs);
      if (rules != Rules.DEFAULT) view = filtered(view);
    }
    return view == null ? MALFORMED : view;
  }

  private PageView readLogOrEvent(byte[] line, long timestampMs, boolean mayUnwrap) {
    int start = 0;
    while (start < line.length && (line[start] & 0xff) <= ' ') start++;
    boolean isText = start < line.length && line[start] != '{' && rules.logKeys.isEmpty();
    Request entry = !isText ? null : format == null ? AccessLogLine.parse(line, rules.zone) : format.read(line, start);
    if (entry != null) return viewOf(entry, timestampMs);
    // JSON can follow a syslog header.
    int brace = UrlText.indexOf(line, start, line.length, '{');
    JsonRecord record = brace == line.length ? null : JsonRecord.parse(line, brace, rules.jsonParents);
    // Apache, and nginx without escape=json, write escapes that JSON does not have.
    if (record == null) return format == null || isText ? null : viewOf(format.read(line, brace), timestampMs);
    entry = format != null ? format.read(record) : rules.readsAccessLog && !record.isEvent() ? record.request(rules.zone) : null;
    if (entry != null) return viewOf(entry, timestampMs);
    if (record.isEvent()) return rules.readsJson ? readEvent(record, timestampMs) : null;
    byte[] wrapped = mayUnwrap ? record.wrappedLine() : null;
    return wrapped == null ? null : readLogOrEvent(wrapped, timestampMs, false);
  }

  private PageView viewOf(Request entry, long timestampMs) {
    if (entry == null || !rules.readsAccessLog) return null;
    if (entry.timeMs == PageView.NO_TIME) entry.timeMs = timestampMs;
    request = entry;
    return rules.pages.viewOf(entry);
  }

  /** A path or an HTTP URL is spelled as in an access log, so that the likes of a page meet its clicks. Any other name stays as it is. */
  private PageView readEvent(JsonRecord record, long timestampMs) {
    byte[] name = record.page();
    boolean isPath = name.length > 0 && name[0] == '/' && (name.length == 1 || name[1] != '/');
    String start = new String(name, 0, Math.min(name.length, 8), StandardCharsets.ISO_8859_1);
    boolean isUrl = start.startsWith("http://") || start.equals("https://");
    Request url = new Request();
    url.target = name;
    if (isUrl && !rules.pages.countsHostOf(url)) return PageView.skipped(Skip.HOST);
    return filtered(record.event(isPath || isUrl ? rules.pages.pageOf(name) : PageView.page(name, name.length), rules.zone, timestampMs));
  }

  private PageView filtered(PageView view) {
    Skip skip = view == null ? null : rules.pages.skipOf(view.page);
    return skip == null ? view : PageView.skipped(skip);
  }
}
