package fams.application;

import fams.streaming.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** Reports a plain program that runs without a file of its state, although nothing in its own directories is missing. */
final class StrayState {
  /** Has the path of a file without which the program has started, until the operator deletes it. */
  private final Path lostRecord;
  private final SupersededFile superseded;
  private final NamedFiles namedTemporary;
  private final VanishedFile temporary;
  /** Null without `every`, because the program is then held for that file. */
  private final VanishedFile outside;
  private boolean hasStarted;
  private volatile List<String> supersededPair;
  private volatile String lost;

  StrayState(LaunchSettings settings, Path temporaryDirectory) {
    boolean isScheduled = settings.everyMs() > 0;
    lostRecord = settings.runFile("lost-file");
    superseded = new SupersededFile(settings);
    namedTemporary = new NamedFiles(Collections.singletonList(temporaryDirectory), FileElsewhere.knownDirectories(settings), FileElsewhere.sourcesOf(settings), settings.get("name"));
    temporary = new VanishedFile(settings.runFile("temporary"), isScheduled);
    outside = isScheduled ? new VanishedFile(settings.runFile("outside"), true) : null;
  }

  /** @param elsewhere see {@link FileElsewhere}; may be null */
  synchronized void beforeStart(String elsewhere) throws IOException {
    String missing = missing();
    if (missing != null) LocalFiles.replace(lostRecord, missing, true);
    hasStarted = true;
    temporary.beforeStart();
    if (outside != null) outside.beforeStart();
    namedTemporary.remember();
    superseded.beforeStart(elsewhere);
  }

  synchronized void look(String elsewhere) throws IOException {
    supersededPair = superseded.look(elsewhere);
    String missing = hasStarted ? null : missing();
    lost = missing == null ? LocalFiles.read(lostRecord) : missing;
    if (!hasStarted) return;
    if (outside != null) outside.note(elsewhere);
    if (temporary.exists()) return;
    // The directory is often in memory, where Linux counts no writes.
    Path file = namedTemporary.findWritten(DiskWrites.Writing.PERHAPS);
    temporary.note(file == null ? null : file.toString());
  }

  private String missing() throws IOException {
    String file = outside == null ? null : outside.missing();
    return file == null ? temporary.missing() : file;
  }

  void describe(Json state) {
    List<String> pair = supersededPair;
    String file = lost;
    if (pair != null) state.raw("supersededFile", new Json().put("earlier", pair.get(0)).put("current", pair.get(1)).toString());
    if (file != null) state.raw("lostFile", new Json().put("path", file).put("acceptFile", lostRecord.toString()).toString());
  }
}
