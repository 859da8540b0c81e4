package fams.connect.mirror;

import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Limits the heap that a batch takes. A consumer's own limits count records or compressed bytes, and only its deserializer sees the real
 * sizes in time. If that throws, the consumer returns the records before that one, and offers it again in the next poll.
 */
class BatchLimit implements Deserializer<byte[]> {
  /** About what the consumer, Connect and the producer allocate for each record, and for each of its headers. */
  private static final int RECORD_OVERHEAD = 600;
  private static final int HEADER_OVERHEAD = 200;

  /** Each record is in memory several times, so the tasks of a worker take turns with those that exceed a batch. */
  private static final Semaphore LARGE_RECORD = new Semaphore(1, true);
  private static final long TURN_SECONDS = 60;

  private final long maxBytes;
  private long bytes;
  private long recordBytes;
  /** A batch waits only once, even if that times out. */
  private boolean hasWaited;
  private boolean hasTurn;
  /** The key and the value of one record come with the same instance. */
  private Headers current;

  BatchLimit(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  boolean isReached() {
    return bytes >= maxBytes;
  }

  /** The batch has been committed or discarded. */
  void reset() {
    if (hasTurn) LARGE_RECORD.release();
    hasTurn = false;
    hasWaited = false;
    bytes = 0;
    current = null;
  }

  /** A consumer calls no deserializer for a record that has neither a key nor a value. */
  void countRecord(Headers headers) {
    recordBytes = 0;
    count(RECORD_OVERHEAD);
    for (Header header : headers) count(HEADER_OVERHEAD + header.key().length() + (header.value() == null ? 0 : header.value().length));
  }

  private void count(long size) {
    recordBytes += size;
    if (recordBytes > maxBytes && !hasWaited) awaitTurn();
    bytes += size;
  }

  @Override
  public byte[] deserialize(String topic, Headers headers, ByteBuffer data) {
    if (headers != current) {
      if (isReached()) throw new SerializationException("The batch is full");
      current = headers;
      countRecord(headers);
    }
    count(data.remaining());
    return Utils.toArray(data);
  }

  private void awaitTurn() {
    hasWaited = true;
    try {
      hasTurn = LARGE_RECORD.tryAcquire(TURN_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  @Override
  public byte[] deserialize(String topic, byte[] data) {
    return data;
  }
}
