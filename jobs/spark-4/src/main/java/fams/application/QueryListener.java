package fams.application;

import org.apache.spark.sql.streaming.StreamingQueryListener;

/** Forwards the events of structured queries to {@link Queries}. Spark instantiates it for each session. */
public final class QueryListener extends StreamingQueryListener {
  private static final long serialVersionUID = 1;

  /** Spark calls this on the query's own thread, before its first batch. */
  @Override
  public void onQueryStarted(QueryStartedEvent event) {
    Queries.instance().onStarted(event.id());
  }

  @Override
  public void onQueryProgress(QueryProgressEvent event) {
    Queries.instance().onProgress(event.progress());
  }

  @Override
  public void onQueryTerminated(QueryTerminatedEvent event) {
    Queries.instance().onTerminated(event.runId());
  }
}
