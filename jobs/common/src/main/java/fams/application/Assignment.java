package fams.application;

import java.util.Collections;
import java.util.Map;

/** The cluster's word on whether this host may run the application. A host that was declared lost may return with its old files. */
interface Assignment {
  /** @throws Hold unless this host is known to have the assignment */
  void require() throws Hold;

  /** How long a running application may go on while {@link #require} gets no answer. */
  long leaseMs();

  /** Differs for a cluster that was built again. */
  String clusterId() throws Hold;

  /** Whether a run on any host has committed offsets for the application. */
  boolean hasCommittedOffsets() throws Hold;

  StateMarker stateMarker(String stateName) throws Hold;

  void setStateMarker(String stateName, boolean hasState) throws Hold;

  /** See {@link LastRun}. In seconds since the epoch; 0 if the marker has none. */
  long lastRun(String stateName) throws Hold;

  /** Also marks the application as having state. */
  void setLastRun(String stateName, long seconds) throws Hold;

  /** Whether the application's own consumer group has members. False where Kafka cannot tell. */
  default boolean hasConsumers() throws Hold {
    return false;
  }

  /** The committed offsets of that group, by partition. */
  default Map<String, Long> consumedOffsets() throws Hold {
    return Collections.emptyMap();
  }
}
