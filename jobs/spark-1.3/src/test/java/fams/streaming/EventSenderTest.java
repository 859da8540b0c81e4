package fams.streaming;

import static org.junit.Assert.assertEquals;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequestResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.Test;

/** Runs the 0.8.2.1 producer against a fake broker that leads two partitions. */
public class EventSenderTest {
  private static final String TOPIC = "views";
  /** More than the producer's retries. */
  private static final int REJECTIONS = 150;
  private final AtomicInteger rejected = new AtomicInteger();
  private final AtomicInteger toIgnore = new AtomicInteger();

  @Test(timeout = 120_000)
  public void trafficOnAnotherPartitionDoesNotUseUpTheRetries() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      BrokerList.THREADS.execute(() -> serve(server));
      EventSender sender = EventSender.connect("127.0.0.1:" + server.getLocalPort(), TOPIC);
      while (rejected.get() < REJECTIONS) sender.send(new byte[1000]);
      sender.close(60_000);
      assertEquals("sent " + sender.sent() + ", acknowledged " + sender.sent() + ", failed 0", sender.counts());
    }
  }

  /** The connection stays open, as it does for the client when the broker's host loses power. */
  @Test(timeout = 120_000)
  public void aRequestWithoutAResponseIsSentAgainOnANewConnection() throws Exception {
    rejected.set(REJECTIONS);
    toIgnore.set(2);
    try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      BrokerList.THREADS.execute(() -> serve(server));
      Properties overrides = new Properties();
      overrides.put("request.timeout.ms", "1000");
      EventSender sender = new EventSender(Producers.create("127.0.0.1:" + server.getLocalPort(), overrides), TOPIC);
      for (int i = 0; i < 100; i++) sender.send(new byte[1000]);
      sender.close(30_000);
      assertEquals("sent 100, acknowledged 100, failed 0", sender.counts());
    }
  }

  private void serve(ServerSocket server) {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        BrokerList.THREADS.execute(() -> answer(client));
      } catch (IOException e) {
        // The test is over.
      }
    }
  }

  private void answer(Socket connection) {
    try (Socket client = connection) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      while (true) {
        ByteBuffer request = ByteBuffer.allocate(in.readInt());
        in.readFully(request.array());
        RequestHeader header = RequestHeader.parse(request);
        if (header.apiKey() == ApiKeys.PRODUCE.id && toIgnore.getAndDecrement() > 0) continue;
        AbstractRequestResponse body = header.apiKey() == ApiKeys.METADATA.id ? metadata(client.getLocalPort()) : produce(request);
        ByteBuffer response = ByteBuffer.allocate(8 + body.sizeOf()).putInt(4 + body.sizeOf()).putInt(header.correlationId());
        body.writeTo(response);
        client.getOutputStream().write(response.array());
      }
    } catch (IOException e) {
      // The client disconnected.
    }
  }

  private static MetadataResponse metadata(int port) {
    Node[] replicas = {new Node(0, "127.0.0.1", port)};
    PartitionInfo first = new PartitionInfo(TOPIC, 0, replicas[0], replicas, replicas);
    PartitionInfo second = new PartitionInfo(TOPIC, 1, replicas[0], replicas, replicas);
    return new MetadataResponse(new Cluster(Arrays.asList(replicas), Arrays.asList(first, second)));
  }

  /** Rejects the first writes to partition 0. */
  private ProduceResponse produce(ByteBuffer request) {
    Map<TopicPartition, ProduceResponse.PartitionResponse> responses = new HashMap<>();
    for (TopicPartition partition : ProduceRequest.parse(request).partitionRecords().keySet()) {
      boolean rejects = partition.partition() == 0 && rejected.getAndIncrement() < REJECTIONS;
      responses.put(partition, new ProduceResponse.PartitionResponse((rejects ? Errors.NOT_ENOUGH_REPLICAS : Errors.NONE).code(), 0));
    }
    return new ProduceResponse(responses);
  }
}
