package fams.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Before 3.3, Kafka's client demands a password for a PEM keystore file, but not for a key in its properties. Only such a program gets that form,
 * because many programs log their properties.
 */
final class InlineKey {
  private static final String[] VARIABLES = {"FAMS_OPS_KAFKA_PROPERTIES", "FAMS_OPS_KAFKA_SPRING"};
  private static final Pattern LOCATION = Pattern.compile("^(.*)ssl\\.keystore\\.location=.*$", Pattern.MULTILINE);
  private static final Pattern OLD_VERSION = Pattern.compile("(2\\.\\d+|3\\.[0-2]|6\\.\\d+|7\\.[0-2])\\..*");
  private static final Pattern NESTED_JAR = Pattern.compile(".*/kafka-clients-(.*)\\.jar");

  private InlineKey() {}

  /** @return the variables that differ, which name files in `scratch`; none unless one of the jars has an old client */
  static Map<String, String> variablesFor(Iterable<Path> jars, Map<String, String> environment, Path scratch) throws IOException {
    String keyFile = environment.get("FAMS_OPS_KAFKA_KEY_FILE");
    if (keyFile == null || !hasOldClient(jars)) return Collections.emptyMap();
    String pem = String.valueOf(LocalFiles.read(Paths.get(keyFile)));
    String inline = "$1ssl.keystore.key=" + blocksOf(pem, "PRIVATE KEY") + "\n$1ssl.keystore.certificate.chain=" + blocksOf(pem, "CERTIFICATE");
    Map<String, String> changed = new HashMap<>();
    for (String name : VARIABLES) {
      Path original = Paths.get(environment.get(name));
      Path copy = scratch.resolve(original.getFileName());
      Files.deleteIfExists(copy);
      Files.createFile(copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.write(copy, LOCATION.matcher(String.valueOf(LocalFiles.read(original))).replaceAll(inline).getBytes(StandardCharsets.UTF_8));
      changed.put(name, copy.toString());
    }
    return changed;
  }

  /** On one line, which Kafka accepts. */
  private static String blocksOf(String pem, String label) {
    StringBuilder blocks = new StringBuilder();
    for (Matcher block = Pattern.compile("-----BEGIN " + label + "-----[^-]*-----END " + label + "-----").matcher(pem); block.find(); )
      blocks.append(block.group().replaceAll("\\s*\\n\\s*", " ")).append(' ');
    return blocks.toString().trim();
  }

  /** Confluent numbers its builds of 2.6 to 3.2 from 6.0 to 7.2. */
  private static boolean hasOldClient(Iterable<Path> jars) {
    for (Path jar : jars) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        ZipEntry own = zip.getEntry("kafka/kafka-version.properties");
        Properties properties = new Properties();
        if (own != null) properties.load(zip.getInputStream(own));
        if (OLD_VERSION.matcher(properties.getProperty("version", "")).matches()) return true;
        if (zip.stream().map(entry -> NESTED_JAR.matcher(entry.getName())).anyMatch(name -> name.matches() && OLD_VERSION.matcher(name.group(1)).matches())) return true;
      } catch (IOException e) {
        // Java skips what is no jar, too.
      }
    }
    return false;
  }
}
