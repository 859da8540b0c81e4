package fams.broker;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/**
 * Asks other brokers for lost records with a Fetch request, which a replica answers even without a leader. Kafka's clients cannot send one.
 * Waiting brokers answer each other from their files. Otherwise a cluster in which every replica lacks the same segment would never start.
 */
final class Peers {
  enum Answer {
    HAS_RECORDS,
    LACKS_RECORDS,
    UNKNOWN
  }

  /** The first version that followers serve. */
  private static final short FETCH_VERSION = 11;
  private static final short REQUEST_HEADER_VERSION = 1;
  private static final short RESPONSE_HEADER_VERSION = 0;
  private static final int DEBUGGING_REPLICA_ID = -2;
  private static final int TIMEOUT_MS = 5000;
  /** Enough for the base offset of the first batch. The rest of a message is not read. */
  private static final int MAX_MESSAGE_BYTES = 4096;

  private final SSLContext tls;
  private final Map<Integer, String> endpoints;

  /** @param endpoints HOST:PORT of the internal listeners, by broker id */
  Peers(SSLContext tls, Map<Integer, String> endpoints) {
    this.tls = tls;
    this.endpoints = endpoints;
  }

  /** Also tries the last offset, because the replicas' segments begin at different offsets. */
  Answer ask(int broker, LostSegment lost) {
    if (!endpoints.containsKey(broker)) return Answer.UNKNOWN;
    try {
      long end = lost.endOffset();
      Answer first = fetch(broker, lost.partition(), lost.firstOffset(), end);
      return first != Answer.LACKS_RECORDS || end == Long.MAX_VALUE ? first : fetch(broker, lost.partition(), end - 1, end);
    } catch (IOException unreachable) {
      return Answer.UNKNOWN;
    }
  }

  private Answer fetch(int broker, TopicPartition partition, long offset, long end) throws IOException {
    var wanted = new FetchRequestData.FetchPartition().setPartition(partition.partition()).setFetchOffset(offset).setPartitionMaxBytes(1);
    var topic = new FetchRequestData.FetchTopic().setTopic(partition.topic()).setPartitions(List.of(wanted));
    var request = new FetchRequestData().setReplicaId(DEBUGGING_REPLICA_ID).setMaxBytes(1).setTopics(List.of(topic));
    var header = new RequestHeaderData().setRequestApiKey(ApiKeys.FETCH.id).setRequestApiVersion(FETCH_VERSION).setClientId("fams-ops");
    try (Socket socket = tls.getSocketFactory().createSocket()) {
      socket.connect(addressOf(broker), TIMEOUT_MS);
      socket.setSoTimeout(TIMEOUT_MS);
      send(socket, RequestUtils.serialize(header, REQUEST_HEADER_VERSION, request, FETCH_VERSION));
      return answerIn(receive(socket), end);
    }
  }

  /** Decoded by hand, because the response is cut short, and Kafka's classes for records move between releases. */
  static Answer answerIn(ByteBuffer response, long end) {
    skip(response, 4 + 4 + 2 + 4); // correlation id, throttle time, error code, session id
    if (response.getInt() != 1) return Answer.UNKNOWN;
    skip(response, response.getShort() + 4 + 4); // topic, number of partitions, partition
    Errors error = Errors.forCode(response.getShort());
    if (error == Errors.OFFSET_OUT_OF_RANGE || error == Errors.NOT_LEADER_OR_FOLLOWER) return Answer.LACKS_RECORDS;
    if (error != Errors.NONE) return Answer.UNKNOWN;
    skip(response, 8 + 8 + 8 + 4 + 4); // high watermark, last stable offset, log start offset, no aborted transactions, read replica
    // A replica with a gap returns the batch after it. One whose high watermark is still too low returns nothing.
    return response.getInt() >= Long.BYTES && response.getLong() >= end ? Answer.LACKS_RECORDS : Answer.HAS_RECORDS;
  }

  /** Answers on the port of this broker until the result is closed. Every other request ends its connection, as if the broker were down. */
  Closeable answerFor(int self, List<Path> logDirs) throws IOException {
    SSLServerSocket server = (SSLServerSocket) tls.getServerSocketFactory().createServerSocket();
    server.setNeedClientAuth(true);
    server.bind(addressOf(self));
    Thread thread =
        new Thread(
            () -> {
              while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                  socket.setSoTimeout(TIMEOUT_MS);
                  answer(socket, logDirs);
                } catch (IOException | RuntimeException retriedByPeer) {
                  continue;
                }
              }
            });
    thread.setDaemon(true);
    thread.start();
    return server;
  }

  private static void answer(Socket socket, List<Path> logDirs) throws IOException {
    var message = new ByteBufferAccessor(receive(socket));
    var header = new RequestHeaderData(message, REQUEST_HEADER_VERSION);
    if (header.requestApiKey() != ApiKeys.FETCH.id || header.requestApiVersion() != FETCH_VERSION) return;
    var topic = new FetchRequestData(message, FETCH_VERSION).topics().get(0);
    var wanted = topic.partitions().get(0);
    Errors error = Errors.OFFSET_OUT_OF_RANGE;
    for (Path dir : logDirs) {
      Path replica = dir.resolve(topic.topic() + "-" + wanted.partition());
      if (Files.isDirectory(replica) && LostSegment.isOnDisk(replica, wanted.fetchOffset())) error = Errors.NONE;
    }
    var result = new FetchResponseData.PartitionData().setPartitionIndex(wanted.partition()).setErrorCode(error.code());
    var results = new FetchResponseData.FetchableTopicResponse().setTopic(topic.topic()).setPartitions(List.of(result));
    var responseHeader = new ResponseHeaderData().setCorrelationId(header.correlationId());
    var response = new FetchResponseData().setResponses(List.of(results));
    send(socket, RequestUtils.serialize(responseHeader, RESPONSE_HEADER_VERSION, response, FETCH_VERSION));
  }

  private InetSocketAddress addressOf(int broker) {
    return new InetSocketAddress(Utils.getHost(endpoints.get(broker)), Utils.getPort(endpoints.get(broker)));
  }

  private static void send(Socket socket, ByteBuffer message) throws IOException {
    var out = new DataOutputStream(socket.getOutputStream());
    out.writeInt(message.remaining());
    out.write(Utils.toArray(message));
    out.flush();
  }

  private static ByteBuffer receive(Socket socket) throws IOException {
    var in = new DataInputStream(socket.getInputStream());
    byte[] message = new byte[Math.min(in.readInt(), MAX_MESSAGE_BYTES)];
    in.readFully(message);
    return ByteBuffer.wrap(message);
  }

  private static void skip(ByteBuffer buffer, int bytes) {
    buffer.position(buffer.position() + bytes);
  }
}
