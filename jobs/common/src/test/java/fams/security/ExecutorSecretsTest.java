package fams.security;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import fams.application.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.apache.commons.io.IOUtils;
import org.junit.Test;

public class ExecutorSecretsTest {
  @Test
  public void anEnvelopeOpensOnlyWithTheSparkSecret() throws IOException {
    SecretEnvelope envelope = new SecretEnvelope();
    envelope.variables.put("API_KEY", "first=1\nsecond");
    envelope.variables.put("EMPTY", "");
    envelope.otherValues.add("bucket-key");
    String sealed = envelope.seal("shared");
    SecretEnvelope opened = SecretEnvelope.open(sealed, "shared");
    assertEquals(envelope.variables, opened.variables);
    assertEquals("*** *** ***", opened.secrets("shared").redact("second bucket-key shared"));
    assertThrows(IOException.class, () -> SecretEnvelope.open(sealed, "other"));
  }

  @Test
  public void masksASecretThatSpansTwoReadsOrTheLimitOfALine() throws IOException {
    for (String separator : new String[] {"\n", " "}) {
      String output = String.join(separator, Collections.nCopies(RedactedInput.MAX_LINE_BYTES / 4, "madeup4711"));
      InputStream source = new ByteArrayInputStream(output.getBytes(StandardCharsets.UTF_8));
      String log = IOUtils.toString(new RedactedInput(source, new Secrets(Collections.singletonList("madeup4711"))), "UTF-8");
      assertTrue(output.replace("madeup4711", "***").equals(log));
    }
  }
}
