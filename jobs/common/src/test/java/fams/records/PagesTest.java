package fams.records;

import static fams.records.Records.bytes;
import static fams.records.Records.get;
import static fams.records.Records.outcome;
import static fams.records.Records.rules;
import static org.junit.Assert.assertEquals;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.Test;

public class PagesTest {
  private static void assertPages(Rules rules, String... targetsAndPages) {
    for (int i = 0; i < targetsAndPages.length; i += 2) assertEquals(targetsAndPages[i + 1], outcome(rules, get(targetsAndPages[i])));
  }

  private static String text(Random random, String alphabet, int maxLength) {
    StringBuilder text = new StringBuilder();
    int[] letters = alphabet.codePoints().toArray();
    for (int n = random.nextInt(maxLength + 1); n > 0; n--) text.appendCodePoint(letters[random.nextInt(letters.length)]);
    return text.toString();
  }

  @Test
  public void namesAPageAsAWebServerResolvesIt() {
    assertPages(
        rules(""), "/a?utm_source=x#top", "/a", "/%e7%83%AD", "/\u70ed", "/\\xE7\\x83\\xAD", "/\u70ed", "/a b", "/a b", "/a%20b", "/a b",
        "//example.org/a", "/example.org/a", "/a/./b/../c/", "/a/c/", "/%2e%2E/..", "/", "/a%2fb%3f", "/a%2Fb%3F", "/100%", "/100%25",
        "/%5Cx", "/%5Cx", "/%0a%1b%ff%E2%80%AE", "/%0A%1B%FF%E2%80%AE", "/\\\"a\\x22", "/\"a\"", "http://example.com", "/");
  }

  @Test
  public void keepsTheNamedParameters() {
    assertPages(
        rules(",'parameters':['t','f']"), "/v.php?sid=9&t=7", "/v.php?t=7", "/v.php?t=%37&f=2#p1", "/v.php?f=2&t=7", "/v.php?t=&tt=1", "/v.php",
        "/v.php?t=a+b%26c%2B", "/v.php?t=a b%26c%2B", "/v.php?t=x.css", "/v.php?t=x.css");
  }

  @Test
  public void includesAndExcludes() {
    assertPages(
        rules(",'parameters':['t'],'include':['/posts/*','/v.php','/%E7%83%AD*'],'exclude':['*/edit','*?t=0']"), "/posts/1", "/posts/1",
        "/posts", "excluded", "/posts/1/edit", "excluded", "/posts/../admin", "excluded", "/v.php?t=7", "/v.php?t=7", "/v.php?t=0", "excluded",
        "/\u70ed/1", "/\u70ed/1");
  }

  @Test
  public void allSpellingsOfAPathAreOnePageThatDecodesToIt() throws Exception {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      String name = "n" + text(random, "aF1 %?#\\\"<\n\u0085\u00e9\u70ed\u202e\ud83d\ude00", 8);
      StringBuilder encoded = new StringBuilder("/");
      for (byte b : bytes(name)) encoded.append(b >= 'A' && b != '\\' && random.nextBoolean() ? "" + (char) b : String.format(random.nextBoolean() ? "%%%02x" : "%%%02X", b));
      String page = Rules.DEFAULT.pages.pageOf(bytes(encoded.toString()));
      assertEquals("/" + name, URLDecoder.decode(page, "UTF-8"));
      assertEquals(page, Rules.DEFAULT.pages.pageOf(bytes(page)));
    }
  }

  @Test
  public void aGlobMatchesLikeARegularExpression() {
    Random random = new Random(2);
    for (int i = 0; i < 100_000; i++) {
      String pattern = text(random, "ab*", 7);
      String text = text(random, "ab", 9);
      assertEquals(pattern + " " + text, text.matches(pattern.replace("*", ".*")), new Glob(pattern).matches(bytes(text), text.length()));
    }
  }

  @Test
  public void substringsAreFoundLikeByContains() {
    Random random = new Random(3);
    for (int i = 0; i < 30_000; i++) {
      List<String> strings = new ArrayList<>();
      for (int n = random.nextInt(5); n > 0; n--) strings.add(text(random, "\nab", 1) + "a" + text(random, "abc", 3) + text(random, "\n", 1));
      String text = text(random, "abcd", 12);
      Substrings substrings = new Substrings(strings.stream().map(Records::bytes).collect(Collectors.toList()));
      assertEquals(strings + " " + text, strings.stream().anyMatch(("\n" + text + "\n")::contains), substrings.occursInLine(bytes(text), 0, text.length()));
    }
  }
}
