package fams.connect.mirror;

import static org.junit.Assert.assertEquals;

import java.util.Map;
import org.junit.Test;

public class AdminClustersTest {
  @Test
  public void letsClientsReturnToTheirBootstrapServers() {
    Map<String, String> config = Map.of("source.cluster.bootstrap.servers", "east:9092", "source.cluster.metadata.recovery.strategy", "none");
    assertEquals(Map.of("bootstrap.servers", "east:9092"), AdminClusters.clientConfig(config, "source.cluster."));
  }
}
