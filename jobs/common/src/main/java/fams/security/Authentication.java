package fams.security;

import fams.doors.Pages;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Enables Spark authentication and the UI filter. A JVM that cannot read the shared secret exits before Spark starts. */
final class Authentication {
  static final String SECRET_FILE = "spark.secret";
  static final String ALLOWLIST_FILE = "spark.visitors";
  /** Tells the supervisor not to restart the service. */
  private static final int EXIT_FATAL = 4;

  private Authentication() {}

  /** @param options `SHA256,DIRECTORY`: the expected hash of the secret file, and the directory that contains it */
  static void configure(String options) {
    int comma = options.indexOf(',');
    Path conf = Paths.get(options.substring(comma + 1));
    try {
      System.setProperty("spark.authenticate.secret", readSecret(conf.resolve(SECRET_FILE), options.substring(0, comma)));
    } catch (IOException | IllegalStateException failure) {
      System.err.println("Cannot start Spark without the shared secret: " + failure.getMessage());
      Runtime.getRuntime().halt(EXIT_FATAL);
    }
    System.setProperty("spark.authenticate", "true");
    System.setProperty("spark.ui.filters", Pages.class.getName());
    System.setProperty("spark.ui.killEnabled", "false");
    System.setProperty(UiAccessPolicy.ALLOWLIST_PROPERTY, conf.resolve(ALLOWLIST_FILE).toString());
  }

  static String secret() {
    return System.getProperty("spark.authenticate.secret");
  }

  static String readSecret(Path file, String sha256) throws IOException {
    if (!Files.isRegularFile(file)) throw new IllegalStateException(file + " does not exist; run \"fams-ops launch\"");
    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    if (!mode.endsWith("------")) throw new IllegalStateException(file + " is accessible to other users; run \"chmod 600 " + file + "\"");
    byte[] content = Files.readAllBytes(file);
    if (!sha256.equals(sha256(content)))
      throw new IllegalStateException(file + " does not match the secret that this process was configured with; run \"fams-ops launch\"");
    return new String(content, StandardCharsets.US_ASCII).trim();
  }

  private static String sha256(byte[] content) {
    try {
      return String.format("%064x", new BigInteger(1, MessageDigest.getInstance("SHA-256").digest(content)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
