package fams.streaming;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats timestamps as ISO 8601 in UTC, always with milliseconds, so that they sort chronologically as strings. */
public final class Timestamps {
  private static final DateTimeFormatter ISO = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private Timestamps() {}

  public static String iso(long ms) {
    return ISO.format(Instant.ofEpochMilli(ms));
  }
}
