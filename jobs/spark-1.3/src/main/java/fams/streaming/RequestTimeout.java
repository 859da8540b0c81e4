package fams.streaming;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;

/**
 * Adds request.timeout.ms, which Kafka has only from 0.9 on (KAFKA-2120), to a 0.8.2.1 producer with acks and one request in flight.
 * If a host loses power after it has received a request, the producer otherwise waits for the response until TCP keepalive ends the
 * connection two hours later, and sends nothing to that broker meanwhile.
 */
final class RequestTimeout implements Selectable {
  private static final long MAX_POLL_MS = 1000;
  private final Selectable selector;
  private final Map<?, ?> keys;
  private final long timeoutNs;
  /** By broker id. Only the producer's I/O thread uses it. */
  private final Map<Integer, Long> sentAtNs = new HashMap<>();

  private RequestTimeout(Selectable selector, long timeoutMs) throws ReflectiveOperationException {
    this.selector = selector;
    keys = (Map<?, ?>) field(selector, "keys").get(selector);
    timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
  }

  /** Needs reflection, because the producer has no extension point. A new producer would duplicate all that the old one has buffered. */
  static void install(KafkaProducer<?, ?> producer, long timeoutMs) {
    try {
      Object sender = field(producer, "sender").get(producer);
      Object client = field(sender, "client").get(sender);
      Field selector = field(client, "selector");
      selector.set(client, new RequestTimeout((Selectable) selector.get(client), timeoutMs));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the Kafka client on the class path is not release 0.8.2", e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @Override
  public void poll(long timeoutMs, List<NetworkSend> sends) throws IOException {
    for (NetworkSend send : sends) sentAtNs.put(send.destination(), System.nanoTime());
    selector.poll(timeoutMs < 0 ? MAX_POLL_MS : Math.min(timeoutMs, MAX_POLL_MS), sends);
    for (NetworkReceive response : selector.completedReceives()) sentAtNs.remove(response.source());
    sentAtNs.keySet().removeAll(selector.disconnected());
    for (Map.Entry<Integer, Long> request : sentAtNs.entrySet()) {
      SelectionKey key = (SelectionKey) keys.get(request.getKey());
      if (key == null || System.nanoTime() - request.getValue() < timeoutNs) continue;
      // The next poll reads the end of the stream, so the producer reconnects and retries. disconnect() would not tell it.
      ((SocketChannel) key.channel()).shutdownInput();
    }
  }

  @Override
  public void connect(int id, InetSocketAddress address, int sendBufferSize, int receiveBufferSize) throws IOException {
    selector.connect(id, address, sendBufferSize, receiveBufferSize);
  }

  @Override
  public void disconnect(int id) {
    selector.disconnect(id);
  }

  @Override
  public void wakeup() {
    selector.wakeup();
  }

  @Override
  public void close() {
    selector.close();
  }

  @Override
  public List<NetworkSend> completedSends() {
    return selector.completedSends();
  }

  @Override
  public List<NetworkReceive> completedReceives() {
    return selector.completedReceives();
  }

  @Override
  public List<Integer> disconnected() {
    return selector.disconnected();
  }

  @Override
  public List<Integer> connected() {
    return selector.connected();
  }
}
