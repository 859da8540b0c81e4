// The training run of cds.sh: a Kafka node with TLS and Kafka's tools in one JVM, so that the archive has the classes of both.
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.Exit;

public class CdsTraining {
  private static final String TLS = """
      ssl.keystore.location=node.p12
      ssl.keystore.password=training
      ssl.truststore.location=node.p12
      ssl.truststore.password=training
      """;
  private static final String NODE = """
      process.roles=broker,controller
      node.id=0
      log.dirs=/tmp/data
      listeners=SSL://localhost:9093,CONTROLLER://localhost:9095
      listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
      inter.broker.listener.name=SSL
      controller.listener.names=CONTROLLER
      controller.quorum.bootstrap.servers=localhost:9095
      ssl.client.auth=required
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      super.users=User:CN=localhost
      offsets.topic.replication.factor=1
      offsets.topic.num.partitions=1
      group.initial.rebalance.delay.ms=0
      """;
  private static final String CONNECT = " --bootstrap-server localhost:9093 --command-config client.properties ";

  public static void main(String[] args) {
    try {
      train();
    } catch (Throwable error) {
      error.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  private static void train() throws Exception {
    Exit.setExitProcedure((status, message) -> {
      if (status != 0) throw new IllegalStateException("a tool exited with " + status);
    });
    Files.writeString(Path.of("node.properties"), NODE + TLS);
    Files.writeString(Path.of("client.properties"), "security.protocol=SSL\n" + TLS);
    tool("kafka.tools.StorageTool format --standalone --cluster-id AAAAAAAAAAAAAAAAAAAAAw --config node.properties");
    var config = kafka.server.KafkaConfig.fromProps(org.apache.kafka.common.utils.Utils.loadProps("node.properties"));
    var node = new kafka.server.KafkaRaftServer(config, Time.SYSTEM);
    node.startup();
    tool("org.apache.kafka.tools.TopicCommand" + CONNECT + "--create --topic t");
    tool("org.apache.kafka.tools.ProducerPerformance" + CONNECT + "--topic t --num-records 9 --record-size 9 --throughput -1");
    tool("org.apache.kafka.tools.consumer.ConsoleConsumer" + CONNECT + "--topic t --group g --from-beginning --max-messages 9");
    tool("org.apache.kafka.tools.consumer.group.ConsumerGroupCommand" + CONNECT + "--describe --group g");
    tool("org.apache.kafka.tools.TopicCommand" + CONNECT + "--describe");
    tool("org.apache.kafka.tools.GetOffsetShell" + CONNECT + "--topic t");
    tool("org.apache.kafka.tools.MetadataQuorumCommand" + CONNECT + "describe --status");
    tool("org.apache.kafka.tools.AclCommand" + CONNECT + "--list");
    tool("org.apache.kafka.tools.ConfigCommand" + CONNECT + "--describe --topic t");
    node.shutdown();
  }

  private static void tool(String commandLine) throws Exception {
    String[] words = commandLine.split(" ", 2);
    Class.forName(words[0]).getMethod("main", String[].class).invoke(null, (Object) words[1].split(" "));
  }
}
