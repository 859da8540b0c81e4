/**
 * A Spark application that exchanges classes, a broadcast, a shuffle and an exception between its driver and its executors. It uses only
 * calls that Spark 1.3.1 and Spark 4 share. Argument: the number of Java versions to expect among the executors.
 */
export const SURVEY = `
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import scala.Tuple2;

public class Survey {
  static int java() {
    return Integer.parseInt(System.getProperty("java.specification.version").replaceFirst("^1[.]", ""));
  }

  static int fail(String secret) {
    throw new IllegalStateException("task failed with " + secret);
  }

  public static void main(String[] args) {
    JavaSparkContext spark = new JavaSparkContext(new SparkConf().set("spark.task.maxFailures", "1"));
    List<Integer> list = new ArrayList<>();
    for (int i = 1; i <= 1000; i++) list.add(i);
    JavaRDD<Integer> numbers = spark.parallelize(list, 6);
    System.out.println("driver " + java());

    // Executors register one by one.
    Set<Integer> executors = new TreeSet<>();
    long deadline = System.currentTimeMillis() + 300_000;
    while (executors.size() < Integer.parseInt(args[0]) && System.currentTimeMillis() < deadline)
      executors.addAll(numbers.map(n -> java()).collect());
    System.out.println("executors " + executors);

    Broadcast<Integer> modulus = spark.broadcast(2);
    TreeMap<Integer, Integer> sums = new TreeMap<>();
    for (Tuple2<Integer, Integer> sum : numbers.mapToPair(n -> new Tuple2<>(n % modulus.value(), n)).reduceByKey(Integer::sum).collect())
      sums.put(sum._1(), sum._2());
    System.out.println("sums " + sums);

    try {
      numbers.map(n -> fail(System.getProperty("spark.authenticate.secret"))).count();
    } catch (Exception failure) {
      System.out.println(failure.getMessage().replaceFirst("(?s).*?(task failed with \\\\S+).*", "$1"));
    }
    spark.stop();
  }
}
`;
