package fams.connect;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Converts the REST certificate to PKCS #12, because the REST listener cannot read PEM. */
final class RestCertificate {
  private static final String PREFIX = "listeners.https.ssl.";

  private static SSLContext context;

  private RestCertificate() {}

  /**
   * @param pem the key, the worker's certificate, and last the only CA to trust
   * @param copy where fams-ops finds the credentials that this process accepts, also after {@code pem} has been renewed
   */
  static void install(Path pem, Path copy, Properties config) throws IOException, GeneralSecurityException {
    String text = Files.readString(pem);
    List<Certificate> chain = new ArrayList<>();
    for (byte[] block : blocks(text, "CERTIFICATE")) {
      chain.add(CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(block)));
    }
    List<byte[]> keyBlocks = blocks(text, "PRIVATE KEY");
    if (keyBlocks.isEmpty() || chain.size() < 2) throw new IOException(pem + " is damaged: delete it and run \"fams-ops provision\"");
    PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(keyBlocks.get(0)));
    char[] password = config.getProperty(PREFIX + "keystore.password").toCharArray();

    KeyStore keys = emptyStore();
    keys.setKeyEntry("rest", key, password, chain.toArray(new Certificate[0]));
    KeyStore trusted = emptyStore();
    trusted.setCertificateEntry("ca", chain.get(chain.size() - 1));
    writePrivate(Path.of(config.getProperty(PREFIX + "keystore.location")), bytesOf(keys, password));
    writePrivate(Path.of(config.getProperty(PREFIX + "truststore.location")), bytesOf(trusted, password));
    writePrivate(copy, text.getBytes(StandardCharsets.US_ASCII));

    KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keyManagers.init(keys, password);
    TrustManagerFactory trustManagers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trustManagers.init(trusted);
    context = SSLContext.getInstance("TLS");
    context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
  }

  /** For the worker's requests to itself. */
  static SSLContext context() {
    return context;
  }

  private static List<byte[]> blocks(String pem, String label) {
    return Pattern.compile("-----BEGIN " + label + "-----([^-]+)-----END").matcher(pem).results()
        .map(match -> Base64.getMimeDecoder().decode(match.group(1))).toList();
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static byte[] bytesOf(KeyStore store, char[] password) throws IOException, GeneralSecurityException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    store.store(out, password);
    return out.toByteArray();
  }

  /** A temporary file is created with mode 600. */
  private static void writePrivate(Path file, byte[] content) throws IOException {
    Path part = Files.createTempFile(file.getParent(), "connect", ".new");
    try {
      Files.write(part, content);
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
