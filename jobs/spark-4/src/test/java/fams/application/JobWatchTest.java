package fams.application;

import static org.junit.Assert.assertEquals;

import fams.application.Workload.Phase;
import java.util.LinkedList;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.streaming.Durations;
import org.junit.Test;

public class JobWatchTest {
  private static final long LATE_MS = 600_000;

  /** One test, because JobWatch has one state for each JVM. */
  @Test
  @SuppressWarnings("deprecation")
  public void aSparkProgramIsStartingUntilItHasADStreamOrAJob() {
    assertEquals("a program without Spark", Phase.READY, JobWatch.phaseAt(LATE_MS));
    JobWatch.expectContext();
    assertEquals("before its context", Phase.STARTING, JobWatch.phaseAt(LATE_MS));
    SparkConf conf = new SparkConf(false).set("spark.driver.host", "127.0.0.1").set("spark.ui.enabled", "false");
    try (JavaSparkContext spark = new JavaSparkContext("local", "test", conf.set("spark.extraListeners", JobWatch.class.getName()))) {
      var streaming = new org.apache.spark.streaming.api.java.JavaStreamingContext(spark, Durations.minutes(100_000_000));
      streaming.queueStream(new LinkedList<JavaRDD<String>>()).print();
      assertEquals("with an idle context", Phase.STARTING, JobWatch.phaseAt(LATE_MS));
      streaming.start();
      assertEquals("before the first batch", Phase.READY, JobWatch.phaseAt(LATE_MS));
      streaming.stop(false);
      assertEquals(Phase.STARTING, JobWatch.phaseAt(LATE_MS));
      new JobWatch().onJobStart(null);
      assertEquals("during a long job", Phase.READY, JobWatch.phaseAt(LATE_MS));
    }
  }
}
