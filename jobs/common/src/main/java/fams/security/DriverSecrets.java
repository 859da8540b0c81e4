package fams.security;

import fams.application.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.spark.SparkContext;
import scala.Tuple2;
import scala.collection.Iterator;
import scala.collection.mutable.HashMap;

/** The secrets of the application whose driver runs in this JVM. */
public final class DriverSecrets {
  /** Each such variable is KEY=VALUE; see src/features/applications/flows/submit/driver-command.ts. */
  private static final String SUBMITTED_PREFIX = "FAMS_OPS_SECRET_PROPERTY_";
  /** By the name of the variable or the Spark property. */
  private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

  static {
    System.getenv().forEach((name, text) -> {
      if (name.startsWith(SUBMITTED_PREFIX)) VALUES.put(text.split("=", 2)[0].replace("spark.executorEnv.", ""), text.split("=", 2)[1]);
    });
  }

  private DriverSecrets() {}

  /** Must be called before Spark starts. */
  public static void declare(List<String> variables) {
    for (String name : variables) if (System.getenv(name) != null) VALUES.put(name, System.getenv(name));
  }

  static Secrets secrets() {
    List<String> values = new ArrayList<>(VALUES.values());
    values.add(Authentication.secret());
    return new Secrets(values);
  }

  /**
   * Replaces SparkContext.executorEnvs where the driver registers with the master. Spark's properties cannot hold the envelope, because a
   * DStream checkpoint restores those of an earlier run.
   */
  public static HashMap<String, String> executorEnvs(SparkContext spark) {
    if (VALUES.isEmpty()) return spark.executorEnvs();
    HashMap<String, String> environment = new HashMap<>();
    SecretEnvelope envelope = new SecretEnvelope();
    for (Iterator<Tuple2<String, String>> entries = spark.executorEnvs().iterator(); entries.hasNext(); ) {
      Tuple2<String, String> entry = entries.next();
      if (VALUES.containsKey(entry._1())) envelope.variables.put(entry._1(), entry._2());
      else environment.put(entry._1(), entry._2());
    }
    for (String value : VALUES.values()) if (!envelope.variables.containsValue(value)) envelope.otherValues.add(value);
    environment.put(SecretEnvelope.VARIABLE, envelope.seal(Authentication.secret()));
    return environment;
  }
}
