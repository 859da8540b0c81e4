package fams.security;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.spark.network.TransportContext;
import org.apache.spark.network.client.RpcResponseCallback;
import org.apache.spark.network.client.TransportClient;
import org.apache.spark.network.client.TransportClientBootstrap;
import org.apache.spark.network.client.TransportClientFactory;
import org.apache.spark.network.crypto.AuthClientBootstrap;
import org.apache.spark.network.crypto.AuthServerBootstrap;
import org.apache.spark.network.sasl.SaslClientBootstrap;
import org.apache.spark.network.sasl.SecretKeyHolder;
import org.apache.spark.network.server.NoOpRpcHandler;
import org.apache.spark.network.server.TransportServer;
import org.apache.spark.network.util.MapConfigProvider;
import org.apache.spark.network.util.TransportConf;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Spark's own transport server and client, with the settings that the agent makes. */
public class EncryptionTest {
  private static final String SECRET = "spark.authenticate.secret";
  private static final String HEX = "0123456789abcdef".repeat(4);

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void aClientWithTheSecretButWithoutEncryptionIsRefused() throws Exception {
    Map<String, String> plaintext = Map.of(SECRET, HEX);
    Map<String, String> withFallback = Map.of(SECRET, HEX, "spark.network.crypto.enabled", "true");
    assertEquals("ping", echo(withFallback, plaintext));
    Map<String, String> server = settingsOfAgent(HEX);
    assertThrows(RuntimeException.class, () -> echo(server, plaintext));
  }

  @Test
  public void everySecretUsesVersion2OfTheKeyExchange() throws Exception {
    for (String secret : List.of(HEX, "v2-" + HEX)) {
      Map<String, String> settings = settingsOfAgent(secret);
      assertEquals(2, conf(settings).authEngineVersion());
      assertEquals("ping", echo(settings, settings));
    }
  }

  private Map<String, String> settingsOfAgent(String secret) throws Exception {
    Path conf = folder.newFolder().toPath();
    byte[] content = (secret + "\n").getBytes(StandardCharsets.US_ASCII);
    // A temporary file is readable by its owner only, as the agent requires.
    Files.move(Files.write(Files.createTempFile(conf, "secret", null), content), conf.resolve(Authentication.SECRET_FILE));
    String sha256 = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    Instrumentation jvm =
        (Instrumentation)
            Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Instrumentation.class}, (proxy, method, arguments) -> true);
    Properties before = (Properties) System.getProperties().clone();
    try {
      Agent.premain(sha256 + "," + conf, jvm);
      Map<String, String> settings = new HashMap<>();
      for (String key : System.getProperties().stringPropertyNames()) settings.put(key, System.getProperty(key));
      return settings;
    } finally {
      System.setProperties(before);
    }
  }

  /** Sends "ping" and returns the answer. The bootstraps are those that Spark's NettyRpcEnv chooses. */
  private static String echo(Map<String, String> serverSettings, Map<String, String> clientSettings) throws Exception {
    TransportConf serverConf = conf(serverSettings);
    TransportConf clientConf = conf(clientSettings);
    SecretKeyHolder keys = keys(clientSettings.get(SECRET));
    TransportClientBootstrap bootstrap =
        clientConf.encryptionEnabled() ? new AuthClientBootstrap(clientConf, "app", keys) : new SaslClientBootstrap(clientConf, "app", keys);
    try (TransportContext serverContext = new TransportContext(serverConf, new Echo());
        TransportServer server =
            serverContext.createServer("127.0.0.1", 0, List.of(new AuthServerBootstrap(serverConf, keys(serverSettings.get(SECRET)))));
        TransportContext clientContext = new TransportContext(clientConf, new NoOpRpcHandler());
        TransportClientFactory clients = clientContext.createClientFactory(List.of(bootstrap))) {
      ByteBuffer answer = clients.createClient("127.0.0.1", server.getPort()).sendRpcSync(StandardCharsets.UTF_8.encode("ping"), 120_000);
      return StandardCharsets.UTF_8.decode(answer).toString();
    }
  }

  private static TransportConf conf(Map<String, String> settings) {
    return new TransportConf("rpc", new MapConfigProvider(settings));
  }

  private static SecretKeyHolder keys(String secret) {
    return new SecretKeyHolder() {
      @Override
      public String getSaslUser(String appId) {
        return "sparkSaslUser";
      }

      @Override
      public String getSecretKey(String appId) {
        return secret;
      }
    };
  }

  private static final class Echo extends NoOpRpcHandler {
    @Override
    public void receive(TransportClient client, ByteBuffer message, RpcResponseCallback callback) {
      callback.onSuccess(ByteBuffer.allocate(message.remaining()).put(message).flip());
    }
  }
}
