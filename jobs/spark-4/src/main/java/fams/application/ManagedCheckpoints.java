package fams.application;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives a query a place in FAMS_OPS_CHECKPOINT if it has no checkpointLocation, or one in a temporary directory. The place follows from that
 * location, or else from the query's name, or else from its sink and its topics. It is stored state: the same query must get it in every release.
 */
final class ManagedCheckpoints {
  static final String ROOT = "/managed/";
  static final String UNNAMED = ROOT + "unnamed/";
  private static final String NAMED = ROOT + "named/";
  /** A UUID, a time since the epoch, or a directory from Python's mkdtemp or Java's createTempDirectory. */
  private static final Pattern GENERATED = Pattern.compile("\\p{XDigit}{8}(-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}|\\d{10}|/tmp[a-z0-9_]{8}/");
  private static final int MAX_NAME_LENGTH = 100;

  private final Checkpoint checkpoint;
  private final Places places;
  private final String scratch;
  private final String shared;
  /** By the requested place, so that a checkpoint never moves once this process has used it. */
  private final Map<String, String> chosen = new HashMap<>();
  private final Set<String> unnamed = new HashSet<>();

  /**
   * @param location null without one, as is `name`
   * @param signature the kind of its sink, and its topics
   */
  record Request(String location, String name, String signature) {}

  static final class AmbiguousQueryException extends Exception {
    private static final long serialVersionUID = 1;

    AmbiguousQueryException(String signature) {
      super("a second query has started with the same kind of sink and the same topics (" + signature + "), and with neither a fixed queryName"
          + " nor a fixed checkpointLocation, so a restart could not tell which checkpoint is its own. Give it a queryName");
    }
  }

  /**
   * @param scratch the application's java.io.tmpdir, which is emptied at each start
   * @param shared the directory of spark.storage; empty without one
   */
  ManagedCheckpoints(Checkpoint checkpoint, Places places, String scratch, String shared) {
    this.checkpoint = checkpoint;
    this.places = places;
    this.scratch = scratch;
    this.shared = shared;
  }

  /** The location that the query must use. */
  String locate(Request query) throws AmbiguousQueryException, Hold, IOException {
    if (query.location() == null) return places.locationOf(placeByIdentity(query));
    String requested = places.placeOf(query.location());
    String path = temporaryPathOf(requested);
    if (path == null) return query.location();
    if (!chosen.containsKey(requested))
      chosen.put(requested, adopt(requested, GENERATED.matcher("/" + path).find() ? placeByIdentity(query) : ROOT + path));
    return places.locationOf(chosen.get(requested));
  }

  /** Relative, and the same on every host; null unless the place is temporary. Must match `isTemporary` in src/features/applications/model/places.ts. */
  private String temporaryPathOf(String place) {
    String directory = places.locationOf(place) + "/";
    if (!place.startsWith(Places.FILE) || !shared.isEmpty() && directory.startsWith(shared + "/")) return null;
    if (directory.startsWith(scratch + "/")) return "java.io.tmpdir" + directory.substring(scratch.length());
    return Stream.of("/tmp/", "/var/tmp/", "/dev/shm/", "/run/").anyMatch(directory::startsWith) ? directory.substring(1) : null;
  }

  private String placeByIdentity(Request query) throws AmbiguousQueryException {
    if (query.name() != null && !GENERATED.matcher(query.name()).find()) return NAMED + directoryOf(query.name());
    if (!unnamed.add(query.signature())) throw new AmbiguousQueryException(query.signature());
    return UNNAMED + directoryOf(query.signature());
  }

  /** Different texts give different directories. */
  private static String directoryOf(String text) {
    if (text.matches("\\w[\\w.-]*") && text.length() <= MAX_NAME_LENGTH) return text + "/";
    String readable = text.substring(0, Math.min(text.length(), MAX_NAME_LENGTH)).replaceAll("[^\\w-]", "_");
    return readable + "=" + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)) + "/";
  }

  /**
   * Takes over the checkpoint that an earlier release, a restore or a run outside fams-ops has left at the temporary place. The record says
   * which of the two places has the query's state, so an interrupted move is repeated.
   *
   * @return the managed place, or the temporary one if {@link QueryRecords#requireIntact} must hold the application because of it
   */
  private String adopt(String temporary, String managed) throws Hold, IOException {
    QueryCheckpoint source = places.checkpointAt(temporary);
    Map<String, String> recorded = checkpoint.section(QueryRecords.prefixOf(temporary));
    String managedId = checkpoint.section(QueryRecords.prefixOf(managed)).get(QueryRecords.ID);
    String recordedId = recorded.get(QueryRecords.ID);
    boolean isInUse = recordedId != null && !recorded.containsKey(QueryRecords.IS_UNUSED);
    boolean isRecorded = source.id().equals(recordedId);
    if (managedId == null || isInUse && !managedId.equals(recordedId)) {
      boolean isLost = isInUse && !recorded.containsKey(QueryRecords.IS_NEW);
      boolean hasEscapedReset = !source.id().isEmpty() && !checkpoint.section(Checkpoint.RESET).isEmpty();
      if (!isRecorded && (isLost || hasEscapedReset)) return temporary;
      if (!source.id().isEmpty()) {
        places.checkpointAt(managed).copyFrom(source);
        checkpoint.replaceSection(QueryRecords.prefixOf(managed), isRecorded ? recorded : Map.of());
        Launcher.say("the checkpoint " + source.location + " is now in " + places.locationOf(managed));
      }
    }
    // Files that the record does not name may be those of another application.
    if (isInUse && isRecorded) source.delete();
    checkpoint.replaceSection(QueryRecords.prefixOf(temporary), Map.of());
    return managed;
  }
}
