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

  @Test
  public void masksTheNestedEscapesOfWebPages() {
    Secrets secrets = new Secrets(Collections.singletonList("a&b\"c\\\u00e9"));
    assertEquals("*** *** a&b", secrets.redact("a&amp;b&quot;c\\&eacute; a&amp;amp;b\\&quot;c\\\\\\u00E9 a&b"));
  }

  @Test
  public void masksAnAbbreviatedValue() {
    Secrets secrets = new Secrets(Collections.singletonList("postgres://shop:word@db/orders"));
    assertEquals("***... postgres://other", secrets.redact("postgres://shop:word@... postgres://other"));
  }

  @Test
  public void masksALongValue() {
    StringBuilder value = new StringBuilder();
    for (int i = 0; i < 5000; i++) value.append(i).append('/');
    assertEquals("<***>", new Secrets(Collections.singletonList(value.toString())).redact("<" + value + ">"));
  }
}
