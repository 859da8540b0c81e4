package fams.application;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import org.apache.spark.SparkContext;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class SparkUsageTest {
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private boolean isIn(String script) throws IOException {
    return SparkUsage.isInScript(Files.write(folder.newFile().toPath(), script.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  public void aScriptMustCreateASessionOrAQuery() throws IOException {
    assertTrue(isIn("spark = SparkSession \\\n  .builder.getOrCreate()"));
    assertTrue(isIn("orders().writeStream.start()"));
    assertFalse(isIn("'''No SparkContext() here.'''\nfrom pyspark.sql import SparkSession\n# SparkSession.builder\nconsume()"));
  }

  @Test
  public void onlyTheMainClassOfAJarCounts() throws Exception {
    Path jar = Paths.get(SparkContext.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    assertTrue(SparkUsage.isInClass(jar, "org.apache.spark.rdd.RDD"));
    assertFalse(SparkUsage.isInClass(jar, "org.apache.spark.Partition"));
  }
}
