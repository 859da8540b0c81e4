package fams.application;

import static org.junit.Assert.assertEquals;

import java.util.Collections;
import org.junit.Test;

public class SecretsTest {
  @Test
  public void masksEscapedAndEncodedValues() {
    Secrets secrets = new Secrets(Collections.singletonList("a/b@c\"d e"));
    assertEquals("*** \"***\" *** ***", secrets.redact("a/b@c\"d e \"a/b@c\\\"d e\" a%2Fb%40c%22d+e a/b%40c%22d%20e"));
  }
}
