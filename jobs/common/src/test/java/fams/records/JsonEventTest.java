package fams.records;

import static fams.records.Records.NOON;
import static fams.records.Records.bytes;
import static fams.records.Records.json;
import static fams.records.Records.outcome;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

import java.util.Arrays;
import java.util.List;
import org.junit.Test;

public class JsonEventTest {
  private static final Rules RULES = Records.rules(",'zone':'Asia/Shanghai'");

  private static List<Object> fieldsOf(String event) {
    PageView view = new RecordReader(RULES).read(bytes(json(event)), 7);
    return Arrays.asList(view.page, view.clicks, view.stayMicros, view.like, view.timeMs);
  }

  private static String errorOf(Rules rules, String line) {
    byte[] record = InputLine.recordOf(bytes(line), rules);
    return InputLine.errorOf(record, new RecordReader(rules).read(record, PageView.NO_TIME), rules);
  }

  @Test
  public void onlyThePageIsRequired() {
    assertEquals(Arrays.asList("news 1", 1L, 0L, 0, 7L), fieldsOf("{'page':'news 1','like':null,'user':{'page':[1]}}"));
    assertEquals(Arrays.asList("/\u70ed", 0L, 1_500_000L, -1, NOON), fieldsOf("{'page':'/%E7%83%AD?a=1','clicks':0,'minutes':1.5,'like':-1,'time':'2015-04-17T12:00:00Z'}"));
    assertEquals(Arrays.asList("37", 2L, 250_000L, 1, NOON), fieldsOf("{'page':37,'clicks':'2','stay':'0.25','like':true,'time':'2015-04-17 20:00:00'}"));
  }

  @Test
  public void anInvalidValueIsMalformed() {
    for (String event : Arrays.asList("{}", "{'page':''}", "{'page':'a\\nb'}", "{'page':['a']}", "{'page':'a'} x", "{'page':'a'", "['a']", "{'page':'a','clicks':-1}",
        "{'page':'a','clicks':1.5}", "{'page':'a','clicks':1e99}", "{'page':'a','minutes':'long'}", "{'page':'a','like':2}", "{'page':'a','time':'noon'}", "{'page':'a','time':{}}"))
      assertEquals(event, "malformed", outcome(RULES, json(event)));
  }

  @Test
  public void feedNamesTheFormatThatALineNeeds() {
    assertEquals("streaming.calculator.formats does not list access-log", errorOf(Rules.DEFAULT, Records.get("/a")));
    assertEquals("streaming.calculator.formats does not list json", errorOf(Rules.DEFAULT, json("{'page':'a'}")));
    assertEquals("streaming.calculator.formats does not list article", errorOf(RULES, "a|1|1|1"));
    assertEquals("the object has no page", errorOf(RULES, json("{'url':'a'}")));
    assertNull(errorOf(RULES, Records.get("/a.css")));
  }
}
