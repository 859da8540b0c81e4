package fams.security;

import java.lang.instrument.ClassFileTransformer;
import java.net.URL;
import java.util.Arrays;
import java.util.List;
import org.apache.spark.SecurityManager;

/**
 * The login of an executor at its driver's HTTP file server. Spark 1.3.1 passes the shared secret to its Authenticator inside the URL, and
 * Java quotes the URL in the exception of a failed download. With this class, URLs hold a placeholder that only the Authenticator resolves.
 */
public final class FileServerLogin {
  private static final String PLACEHOLDER = "***";
  private static final String ALLOWED_DIGESTS = "http.auth.digest.reEnabledAlgorithms";
  private static volatile String secret;

  private FileServerLogin() {}

  /** The file server offers only HTTP Digest with MD5, which Java 19 and later refuse by default. */
  static void allowMd5() {
    String allowed = System.getProperty(ALLOWED_DIGESTS, "");
    System.setProperty(ALLOWED_DIGESTS, allowed.isEmpty() ? "MD5" : allowed + ",MD5");
  }

  static List<ClassFileTransformer> transformers() {
    return Arrays.asList(
        new CallTransformer("org/apache/spark/util/Utils$", "org/apache/spark/SecurityManager", "getSecretKey", FileServerLogin.class),
        new CallTransformer("org/apache/spark/SecurityManager$$anon$3", "java/net/URL", "getUserInfo", FileServerLogin.class));
  }

  /** Spark calls this instead of SecurityManager.getSecretKey when it builds a URL. */
  public static String getSecretKey(SecurityManager manager) {
    secret = manager.getSecretKey();
    return secret == null ? null : PLACEHOLDER;
  }

  /** Spark's Authenticator calls this instead of URL.getUserInfo. */
  public static String getUserInfo(URL url) {
    String userInfo = url.getUserInfo();
    if (userInfo == null || !userInfo.endsWith(":" + PLACEHOLDER)) return userInfo;
    return userInfo.substring(0, userInfo.length() - PLACEHOLDER.length()) + secret;
  }
}
