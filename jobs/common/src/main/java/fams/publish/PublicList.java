package fams.publish;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The body of a response, with its ETag and its age. Immutable. */
public final class PublicList {
  final byte[] body;
  final String etag;
  private final long createdNs = System.nanoTime();

  PublicList(byte[] body, String etag) {
    this.body = body;
    this.etag = etag;
  }

  /** @param content the body without its time, which changes with every batch. The ETag is therefore weak. */
  public static PublicList of(String body, String content) {
    UUID digest = UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8));
    return new PublicList(body.getBytes(StandardCharsets.UTF_8), "W/\"" + digest + '"');
  }

  long ageMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - createdNs);
  }
}
