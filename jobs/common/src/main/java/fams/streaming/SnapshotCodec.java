package fams.streaming;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The stored format of a snapshot: gzipped text. Compressing here instead of in the producer adds gzip's checksum.
 * <pre>
 * fams-popularity-3 EPOCH BATCH_TIME MALFORMED DAY
 * O PARTITION FROM NEXT
 * P RECORDS CLICKS STAY LIKES PAGE
 * V VISITORS
 * A AUDIENCE
 * S RECORDS REASON
 * D PARTITION DAY_START
 * Y PREVIOUS_LIST
 * L LOG_ARRIVAL
 * T SITE_PAGE
 * X OUTSIDE_VIEW_TIME
 * END
 * </pre>
 * The page name comes last because it can contain spaces. It cannot contain line breaks: see {@link fams.records.PageView}.
 * V and A belong to the page before it. The later lines are the {@link Snapshot.Details}. S, D and Y need 0.9.0; V, L and T 0.10.0;
 * A and X 0.11.0.
 */
final class SnapshotCodec {
  private static final String MAGIC = "fams-popularity-3";
  private static final String END = "END";
  /** The end of the year 9999. */
  private static final long MAX_BATCH_TIME_MS = 253_402_300_799_999L;
  private static final int BUFFER = 65536;
  /** Real snapshots compress about tenfold at best. */
  private static final long MAX_COMPRESSION_RATIO = 100;
  /** Above what {@link PageLimit} allows, because a scanner's URLs can compress better than that. */
  private static final long MIN_SIZE_LIMIT = 48 << 20;

  private SnapshotCodec() {}

  static byte[] write(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Writer text = new OutputStreamWriter(new GZIPOutputStream(bytes, BUFFER), StandardCharsets.UTF_8)) {
      text.write(line(MAGIC, snapshot.epoch, snapshot.batchMs, snapshot.malformed, snapshot.day));
      for (Map.Entry<Integer, Long> entry : snapshot.next.entrySet())
        text.write(line("O", entry.getKey(), snapshot.from.get(entry.getKey()), entry.getValue()));
      for (Map.Entry<String, Tally> entry : snapshot.pages.entrySet()) {
        Tally tally = entry.getValue();
        text.write(line("P", tally.records, tally.clicks, tally.stayMicros, tally.likes, entry.getKey()));
        if (tally.visitors != null) text.write(line("V", tally.visitors.toText()));
        if (tally.audience() != Audience.UNKNOWN) text.write(line("A", tally.audience()));
      }
      for (Map.Entry<String, Long> entry : snapshot.details.skipped.entrySet()) text.write(line("S", entry.getValue(), entry.getKey()));
      for (Map.Entry<Integer, Long> entry : snapshot.details.dayStart.entrySet()) text.write(line("D", entry.getKey(), entry.getValue()));
      if (snapshot.details.previousList != null) text.write(line("Y", snapshot.details.previousList.toText()));
      if (snapshot.details.arrival != null) text.write(line("L", snapshot.details.arrival));
      for (String page : snapshot.details.sitePages) text.write(line("T", page));
      if (snapshot.details.outsideViewMs > 0) text.write(line("X", snapshot.details.outsideViewMs));
      text.write(line(END));
    }
    return bytes.toByteArray();
  }

  /** @throws IOException if the bytes are not a complete, valid snapshot */
  static Snapshot read(byte[] bytes) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(inflated(bytes), StandardCharsets.UTF_8))) {
      return read(lines);
    } catch (RuntimeException e) {
      throw new IOException("parse error: " + e, e);
    }
  }

  /** Limits the decompressed size: a small gzip stream can expand to gigabytes. */
  private static InputStream inflated(byte[] bytes) throws IOException {
    long limit = Math.max(MIN_SIZE_LIMIT, MAX_COMPRESSION_RATIO * bytes.length);
    return new FilterInputStream(new GZIPInputStream(new ByteArrayInputStream(bytes), BUFFER)) {
      private long total;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        total += Math.max(0, count);
        if (total > limit) throw new IOException("the compression ratio exceeds " + MAX_COMPRESSION_RATIO);
        return count;
      }
    };
  }

  private static Snapshot read(BufferedReader lines) throws IOException {
    String first = lines.readLine();
    if (first == null || !first.startsWith(MAGIC + ' ')) throw new IOException("the header does not start with " + MAGIC);
    String[] header = first.split(" ", 5);
    Map<Integer, Long> from = new TreeMap<>();
    Map<Integer, Long> next = new TreeMap<>();
    Map<String, Tally> pages = new HashMap<>();
    Map<String, Long> skipped = new TreeMap<>();
    Map<Integer, Long> dayStart = new TreeMap<>();
    List<String> sitePages = new ArrayList<>();
    FinalList previousList = null;
    String arrival = null;
    long outsideViewMs = 0;
    String page = null;
    String line;
    for (line = lines.readLine(); line != null && !line.equals(END); line = lines.readLine()) {
      String[] fields = line.split(" ", 6);
      if (fields[0].equals("O")) {
        Integer partition = (int) number(fields[1], 0, Integer.MAX_VALUE);
        long start = number(fields[2], 0, Long.MAX_VALUE);
        next.put(partition, number(fields[3], start, Long.MAX_VALUE));
        if (from.put(partition, start) != null) throw new IOException("duplicate partition " + partition);
      } else if (fields[0].equals("P")) {
        page = fields[5];
        if (pages.put(page, tally(fields)) != null) throw new IOException("duplicate page");
      } else if (fields[0].equals("S")) skipped.put(fields[2], number(fields[1], 0, Long.MAX_VALUE));
      else if (fields[0].equals("D")) dayStart.put((int) number(fields[1], 0, Integer.MAX_VALUE), number(fields[2], 0, Long.MAX_VALUE));
      else if (fields[0].equals("Y")) previousList = FinalList.parse(line.substring(2));
      else if (fields[0].equals("V")) pages.put(page, pages.get(page).with(Visitors.parse(fields[1])));
      else if (fields[0].equals("A")) pages.put(page, pages.get(page).readBy(Audience.valueOf(fields[1])));
      else if (fields[0].equals("X")) outsideViewMs = number(fields[1], 0, MAX_BATCH_TIME_MS);
      else if (fields[0].equals("L")) arrival = new LogArrival(line.substring(2)).toText();
      else if (fields[0].equals("T")) sitePages.add(line.substring(2));
      else throw new IOException("unknown line type " + fields[0]);
    }
    // Reading to the end also makes gzip verify its checksum.
    if (line == null || lines.readLine() != null || next.isEmpty()) throw new IOException("incomplete content");
    long epoch = number(header[1], 0, Snapshot.MAX_EPOCH);
    long malformed = number(header[3], 0, Long.MAX_VALUE);
    if (!header[4].isEmpty() && LocalDate.parse(header[4]).getYear() > 9999) throw new IOException("invalid date");
    Snapshot.Details details = new Snapshot.Details(skipped, dayStart, previousList, arrival, sitePages, outsideViewMs);
    Snapshot snapshot = new Snapshot(epoch, number(header[2], 0, MAX_BATCH_TIME_MS), header[4], from, next, pages, malformed, details);
    checkRecordCount(snapshot);
    return snapshot;
  }

  /** Each record adds -1, 0 or 1 to the likes; the other values are never negative. */
  private static Tally tally(String[] fields) throws IOException {
    long records = number(fields[1], 1, Long.MAX_VALUE);
    long likes = number(fields[4], -records, records);
    return new Tally(records, number(fields[2], 0, Long.MAX_VALUE), number(fields[3], 0, Long.MAX_VALUE), likes);
  }

  /** A snapshot cannot count more records than its offset ranges contain. */
  private static void checkRecordCount(Snapshot snapshot) throws IOException {
    long counted = snapshot.malformed;
    for (Tally tally : snapshot.pages.values()) counted = Math.addExact(counted, tally.records);
    long offsets = 0;
    for (Map.Entry<Integer, Long> entry : snapshot.next.entrySet())
      offsets = Math.addExact(offsets, entry.getValue() - snapshot.from.get(entry.getKey()));
    if (counted > offsets) throw new IOException(counted + " records counted, but the offset ranges contain only " + offsets);
  }

  private static long number(String text, long min, long max) throws IOException {
    long number = Long.parseLong(text);
    if (number < min || number > max) throw new IOException("value " + number + " is outside the range " + min + " to " + max);
    return number;
  }

  private static String line(Object... fields) {
    StringBuilder line = new StringBuilder();
    for (Object field : fields) line.append(line.length() == 0 ? "" : " ").append(field);
    return line.append('\n').toString();
  }
}
