package fams.application;

import fams.streaming.Json;
import java.io.IOException;
import java.nio.file.Paths;
import java.util.List;

/** Reports a plain program that has started without a file of its state, although nothing in its own directories is missing. */
final class StrayState {
  private final SupersededFile superseded;
  /** Null with `every`, because somebody else often collects the output of a run. */
  private final TemporaryFile temporary;
  private volatile List<String> supersededPair;

  StrayState(LaunchSettings settings) {
    superseded = new SupersededFile(settings);
    temporary = settings.everyMs() == 0 ? new TemporaryFile(settings, Paths.get("/tmp")) : null;
  }

  /** @param elsewhere see {@link FileElsewhere}; may be null */
  void beforeStart(String elsewhere) throws IOException {
    superseded.beforeStart(elsewhere);
    if (temporary != null) temporary.beforeStart();
  }

  void look(String elsewhere) throws IOException {
    supersededPair = superseded.look(elsewhere);
    if (temporary != null) temporary.look();
  }

  void describe(Json state) {
    List<String> pair = supersededPair;
    if (pair != null) state.raw("supersededFile", new Json().put("earlier", pair.get(0)).put("current", pair.get(1)).toString());
    if (temporary != null) state.put("lostTemporaryFile", temporary.lost());
  }
}
