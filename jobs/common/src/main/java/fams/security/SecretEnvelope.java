package fams.security;

import fams.application.Secrets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Carries secrets from a driver to the workers, encrypted with the Spark secret. The master stores the executors' environment for its
 * recovery, with several masters in ZooKeeper, which anyone can read.
 */
final class SecretEnvelope {
  static final String VARIABLE = "FAMS_OPS_SECRET_ENVELOPE";
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  /** Early releases of Java 8 allow no longer key. */
  private static final int KEY_BYTES = 16;

  /** For the executors' environment. */
  final Map<String, String> variables = new TreeMap<>();
  /** Only to be masked: they reach the executors in another way, as the S3 keys do. */
  final List<String> otherValues = new ArrayList<>();

  Secrets secrets(String sparkSecret) {
    List<String> values = new ArrayList<>(otherValues);
    values.addAll(variables.values());
    values.add(sparkSecret);
    return new Secrets(values);
  }

  /** All values come from environment variables, so none contains a NUL. */
  String seal(String sparkSecret) {
    List<String> entries = new ArrayList<>();
    variables.forEach((name, value) -> entries.add(name + "=" + value));
    otherValues.forEach(value -> entries.add("=" + value));
    byte[] nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    try {
      byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, sparkSecret, nonce).doFinal(String.join("\0", entries).getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder().encodeToString(ByteBuffer.allocate(NONCE_BYTES + encrypted.length).put(nonce).put(encrypted).array());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encrypt the application's secrets with this Java", e);
    }
  }

  /** @param sealed null for an application without secrets */
  static SecretEnvelope open(String sealed, String sparkSecret) throws IOException {
    SecretEnvelope envelope = new SecretEnvelope();
    if (sealed == null) return envelope;
    try {
      byte[] bytes = Base64.getDecoder().decode(sealed);
      byte[] plain = cipher(Cipher.DECRYPT_MODE, sparkSecret, bytes).doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES);
      for (String entry : new String(plain, StandardCharsets.UTF_8).split("\0")) {
        String[] nameAndValue = entry.split("=", 2);
        if (nameAndValue[0].isEmpty()) envelope.otherValues.add(nameAndValue[1]);
        else envelope.variables.put(nameAndValue[0], nameAndValue[1]);
      }
      return envelope;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot decrypt the application's secrets, because its driver has another Spark secret; run \"fams-ops launch\"", e);
    }
  }

  private static Cipher cipher(int mode, String sparkSecret, byte[] nonce) throws GeneralSecurityException {
    Mac derivation = Mac.getInstance("HmacSHA256");
    derivation.init(new SecretKeySpec(sparkSecret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
    byte[] key = derivation.doFinal(VARIABLE.getBytes(StandardCharsets.UTF_8));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new SecretKeySpec(key, 0, KEY_BYTES, "AES"), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
    return cipher;
  }
}
