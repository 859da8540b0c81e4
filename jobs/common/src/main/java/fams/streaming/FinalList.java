package fams.streaming;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The list of a day that is over. Later rules, and the site, can still remove pages from what is published of it. */
final class FinalList {
  final String day;
  final List<TopPages.Ranked> top;

  FinalList(String day, List<TopPages.Ranked> top) {
    this.day = day;
    this.top = top;
  }

  static FinalList parse(String json) throws IOException {
    JsonNode list = new ObjectMapper().readTree(json);
    List<TopPages.Ranked> top = new ArrayList<>();
    for (JsonNode entry : list.get("top")) {
      Visitors visitors = entry.has("visitors") ? new Visitors(entry.get("visitors").asLong()) : null;
      long stayMicros = Math.round(entry.get("stay").asDouble() * 1e6);
      Tally tally = new Tally(entry.get("records").asLong(), entry.get("clicks").asLong(), stayMicros, entry.get("likes").asLong(), visitors);
      JsonNode audience = list.path("audiences").path(top.size());
      if (audience.isTextual()) tally = tally.readBy(Audience.valueOf(audience.asText()));
      top.add(new TopPages.Ranked(entry.get("page").asText(), tally, entry.get("popularity").asDouble()));
    }
    return new FinalList(list.get("day").asText(), top);
  }

  /** As it is published. */
  String json() {
    return fields().toString();
  }

  /** For {@link #parse}. */
  String toText() {
    String audiences = top.stream().map(ranked -> Json.quoted(ranked.tally.audience().name())).collect(Collectors.joining(",", "[", "]"));
    return fields().raw("audiences", audiences).toString();
  }

  private Json fields() {
    return new Json().put("day", day).raw("top", Ranking.topJson(top));
  }
}
