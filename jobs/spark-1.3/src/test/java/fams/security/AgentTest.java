package fams.security;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import fams.streaming.ChildJvm;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.PrivilegedExceptionAction;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.spark.HttpServer;
import org.apache.spark.SecurityManager;
import org.apache.spark.SparkConf;
import org.apache.spark.util.Utils;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Runs the Spark version that is deployed under the agent, on the Java that runs the tests. */
public class AgentTest {
  private static final String SECRET = "v2-0123456789abcdef";

  @ClassRule public static final TemporaryFolder DIRECTORY = new TemporaryFolder();
  private static String output;

  /** Does what an executor does before its first task. */
  public static final class Executor {
    public static void main(String[] arguments) {
      try {
        PrivilegedExceptionAction<String> currentUser = () -> UserGroupInformation.getCurrentUser().getUserName();
        System.out.println("runs as " + UserGroupInformation.createRemoteUser("spark-user").doAs(currentUser));
        Path served = Files.createDirectory(Paths.get("served"));
        Files.write(served.resolve("app.jar"), "the jar".getBytes(StandardCharsets.US_ASCII));
        SparkConf conf = new SparkConf();
        SecurityManager manager = new SecurityManager(conf);
        HttpServer server = new HttpServer(conf, served.toFile(), manager, 0, "files");
        server.start();
        for (String name : new String[] {"app.jar", "missing.jar"}) fetch(server.uri(), name, conf, manager);
      } catch (Throwable failure) {
        failure.printStackTrace();
      }
      System.exit(0);
    }

    private static void fetch(String server, String name, SparkConf conf, SecurityManager manager) throws IOException {
      Utils.fetchFile(server + "/" + name, new File("."), conf, manager, new Configuration(), 0, false);
      System.out.println("fetched " + Files.readAllLines(Paths.get(name)));
    }
  }

  @BeforeClass
  public static void runExecutor() throws Exception {
    byte[] secret = SECRET.getBytes(StandardCharsets.US_ASCII);
    Path secretFile = Files.write(DIRECTORY.newFile(Authentication.SECRET_FILE).toPath(), secret);
    Files.setPosixFilePermissions(secretFile, PosixFilePermissions.fromString("rw-------"));
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
    File jar = DIRECTORY.newFile("agent.jar");
    new JarOutputStream(new FileOutputStream(jar), manifest).close();
    String hash = String.format("%064x", new BigInteger(1, MessageDigest.getInstance("SHA-256").digest(secret)));
    String agent = "-javaagent:" + jar + "=" + hash + "," + DIRECTORY.getRoot();
    output = ChildJvm.run(DIRECTORY.getRoot(), Collections.singletonList(agent), Executor.class);
  }

  @Test
  public void hadoopFindsTheCurrentUser() {
    assertTrue(output, output.contains("runs as spark-user"));
  }

  @Test
  public void anExecutorFetchesAJarFromItsDriver() {
    assertTrue(output, output.contains("fetched [the jar]"));
  }

  @Test
  public void aFailedDownloadDoesNotQuoteTheSecret() {
    assertTrue(output, output.contains("java.io.FileNotFoundException: http://sparkHttpUser:***@127.0.0.1:"));
    assertFalse(output, output.contains(SECRET));
  }
}
