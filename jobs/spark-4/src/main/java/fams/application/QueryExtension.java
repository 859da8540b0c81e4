package fams.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSessionExtensions;
import org.apache.spark.sql.SparkSessionExtensionsProvider;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.apache.spark.sql.catalyst.streaming.WriteToStreamStatement;
import org.apache.spark.sql.execution.streaming.ConsoleTable$;
import org.apache.spark.sql.execution.streaming.sources.MemorySink;
import scala.Option;
import scala.runtime.BoxedUnit;

/**
 * Lets {@link ManagedCheckpoints} set the checkpointLocation of a query that is being started. It is a service of the jar, because a
 * program's own spark.sql.extensions would replace a property.
 */
public final class QueryExtension implements SparkSessionExtensionsProvider {
  @Override
  public BoxedUnit apply(SparkSessionExtensions extensions) {
    if (Queries.instance() != null) inject(extensions, Queries.instance()::locate);
    return BoxedUnit.UNIT;
  }

  /** The rules for hints are the only ones that run before Spark creates the checkpoint. */
  static void inject(SparkSessionExtensions extensions, Function<ManagedCheckpoints.Request, String> locate) {
    extensions.injectHintResolutionRule(session -> new SetCheckpointLocation(locate));
  }

  private static final class SetCheckpointLocation extends Rule<LogicalPlan> {
    private final Function<ManagedCheckpoints.Request, String> locate;

    SetCheckpointLocation(Function<ManagedCheckpoints.Request, String> locate) {
      this.locate = locate;
    }

    @Override
    public LogicalPlan apply(LogicalPlan plan) {
      if (!(plan instanceof WriteToStreamStatement query)) return plan;
      String requested = requestedLocationOf(query);
      boolean keepsNoOutput = query.sink() instanceof ConsoleTable$ || query.sink() instanceof MemorySink;
      if (requested == null && keepsNoOutput || !query.recoverFromCheckpointLocation()) return plan;
      String location = locate.apply(new ManagedCheckpoints.Request(requested, nameOf(query), signatureOf(query)));
      return location.equals(requested) ? plan : withLocation(query, location);
    }

    /** Null where Spark would make one up, or fail. */
    private String requestedLocationOf(WriteToStreamStatement query) {
      if (query.userSpecifiedCheckpointLocation().isDefined()) return qualify(new Path(query.userSpecifiedCheckpointLocation().get()), query);
      Option<String> parent = conf().checkpointLocation();
      return parent.isDefined() && nameOf(query) != null ? qualify(new Path(parent.get(), nameOf(query)), query) : null;
    }
  }

  /** Opens no other file system than the default one. */
  private static String qualify(Path path, WriteToStreamStatement query) {
    try {
      return Places.locationOf(path.toUri().getScheme() == null ? path.getFileSystem(query.hadoopConf()).makeQualified(path) : path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String nameOf(WriteToStreamStatement query) {
    return query.userSpecifiedName().isDefined() ? query.userSpecifiedName().get() : null;
  }

  private static String signatureOf(WriteToStreamStatement query) {
    Stream<String> topics = Query.kafkaSourcesOf(query.inputQuery()).stream()
        .flatMap(options -> Stream.of("subscribe", "subscribePattern", "assign").filter(options::containsKey).map(options::get))
        .flatMap(subscription -> Stream.of(subscription.split(","))).map(String::trim).distinct().sorted();
    return Stream.concat(Stream.of(Query.kindOf(query.sink())), topics).collect(Collectors.joining("-"));
  }

  /** The statement's constructor differs between the releases of Spark. */
  private static LogicalPlan withLocation(WriteToStreamStatement query, String location) {
    return query.makeCopy(IntStream.range(0, query.productArity())
        .mapToObj(i -> query.productElementName(i).equals("userSpecifiedCheckpointLocation") ? Option.apply(location) : query.productElement(i)).toArray());
  }
}
