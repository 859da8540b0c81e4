package fams.records;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The formats and the rules for pages, from the JSON that fams-ops renders (src/features/streaming/hot-list/rules.ts). Immutable. */
public final class Rules {
  /** The article's format, and every page. */
  public static final Rules DEFAULT = ofFormat("article");
  /** Each task names its rules, and compiling the crawlers takes longer than a small batch. */
  private static volatile Rules latest = DEFAULT;

  public final String json;
  public final ZoneId zone;
  final boolean readsArticle;
  public final boolean readsAccessLog;
  final boolean readsJson;
  public final Pages pages;
  public final boolean countsVisitors;
  /** Null without `logFormat`. */
  final LogTemplate logLine;
  /** Whether the path ends with nginx's `$is_args$args`, which is a dash without a query. */
  final boolean pathEndsWithArgs;
  /** For a `logFormat` in JSON: the template of each value, by its path. */
  final Map<String, LogTemplate> logKeys = new LinkedHashMap<>();
  final Set<String> jsonParents = new HashSet<>(JsonRecord.CADDY_PARENTS);

  private Rules(String json) {
    Map<String, List<String>> lists = listsIn(json);
    this.json = json;
    zone = ZoneId.of(lists.get("zone").get(0));
    readsArticle = lists.get("formats").contains("article");
    readsAccessLog = lists.get("formats").contains("access-log");
    readsJson = lists.get("formats").contains("json");
    pages = new Pages(key -> lists.getOrDefault(key, Collections.emptyList()));
    countsVisitors = lists.getOrDefault("count", Collections.emptyList()).contains("visitors");
    logLine = lists.containsKey("line") ? new LogTemplate(lists.get("line")) : null;
    pathEndsWithArgs = lists.containsKey("pathEndsWithArgs");
    lists.forEach((key, parts) -> {
      if (key.startsWith(".")) addLogKey(key.substring(1), parts);
    });
  }

  private void addLogKey(String path, List<String> parts) {
    logKeys.put(path, new LogTemplate(parts));
    for (int end = path.length(); end > 0; end = path.lastIndexOf('.', end - 1)) jsonParents.add(path.substring(0, end));
  }

  static Rules ofFormat(String format) {
    return new Rules("{\"formats\":[\"" + format + "\"],\"zone\":\"UTC\"}");
  }

  public static Rules of(String json) {
    Rules rules = latest;
    if (!rules.json.equals(json)) latest = rules = new Rules(json);
    return rules;
  }

  /** Whether strangers choose the page names, so that their number needs a limit. */
  public boolean readsPublicInput() {
    return readsAccessLog || readsJson;
  }

  private static Map<String, List<String>> listsIn(String json) {
    Map<String, List<String>> lists = new LinkedHashMap<>();
    try (JsonParser parser = JsonRecord.FACTORY.createParser(json)) {
      List<String> values = new ArrayList<>();
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.FIELD_NAME) lists.put(parser.getText(), values = new ArrayList<>());
        else if (token == JsonToken.VALUE_STRING) values.add(parser.getText());
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("the rules for pages are not valid JSON: " + e.getMessage(), e);
    }
    return lists;
  }
}
