package fams.application;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import fams.application.ManagedCheckpoints.Request;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import scala.runtime.BoxedUnit;

public class QueryExtensionTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void sparkUsesTheChosenLocationUnlessTheSinkKeepsNoOutput() throws Exception {
    List<Request> requests = new ArrayList<>();
    File root = folder.getRoot();
    SparkSession spark = SparkSession.builder().master("local[1]").config("spark.ui.enabled", false)
        .config("spark.driver.host", "127.0.0.1").config("spark.driver.bindAddress", "127.0.0.1")
        .withExtensions(extensions -> {
          QueryExtension.inject(extensions, request -> {
            // Spark applies the rule until it changes nothing.
            if (request.location() != null && request.location().startsWith(root + "/chosen/")) return request.location();
            requests.add(request);
            return root + "/chosen/" + requests.size();
          });
          return BoxedUnit.UNIT;
        }).getOrCreate();
    try {
      Dataset<Row> rows = spark.readStream().format("rate").load();
      rows.writeStream().format("noop").start().stop();
      rows.writeStream().format("parquet").option("checkpointLocation", "file:" + root + "/asked/").start(root + "/out").stop();
      rows.writeStream().format("console").start().stop();
      rows.writeStream().format("memory").queryName("m").option("checkpointLocation", root + "/memory").start().stop();
      spark.conf().set("spark.sql.streaming.checkpointLocation", root + "/all");
      rows.writeStream().format("noop").queryName("q").start().stop();
    } finally {
      spark.stop();
    }
    assertEquals(List.of(new Request(null, null, "other"), new Request(root + "/asked", null, "files"), new Request(root + "/all/q", "q", "other")), requests);
    for (String chosen : List.of("1", "2", "3")) assertTrue(new File(root, "chosen/" + chosen + "/metadata").isFile());
  }
}
