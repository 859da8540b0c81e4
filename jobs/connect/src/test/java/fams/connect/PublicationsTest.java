package fams.connect;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.Test;

public class PublicationsTest {
  private static final String TABLES = "public.orders, shop\\.items,public.log_.*";

  @Test
  public void expectsOnlyTheTablesThatAreNamedWithoutAPattern() {
    assertEquals(List.of("public.orders", "shop.items"), Publications.namedTables(Map.of("plugin.name", "pgoutput", "table.include.list", TABLES)));
  }

  @Test
  public void expectsNoneWithoutAPublicationOrAList() {
    assertEquals(List.of(), Publications.namedTables(Map.of("table.include.list", TABLES)));
    assertEquals(List.of(), Publications.namedTables(Map.of("plugin.name", "pgoutput")));
  }
}
