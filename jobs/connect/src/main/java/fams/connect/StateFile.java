package fams.connect;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.LoggerFactory;

/** A JSON file with state that outlives the worker's process. A worker must also run without it, so errors are only logged. */
final class StateFile<T> {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path path;
  private final Class<T> type;
  private T saved;
  private boolean isFailing;

  StateFile(Path path, Class<T> type) {
    this.path = path;
    this.type = type;
  }

  T read(T fallback) {
    try {
      saved = Files.exists(path) ? JSON.readValue(path.toFile(), type) : null;
    } catch (IOException e) {
      LoggerFactory.getLogger(StateFile.class).warn("Ignoring {}: {}", path, e.toString());
    }
    return saved == null ? fallback : saved;
  }

  void write(T state) {
    if (state.equals(saved)) return;
    try {
      Path part = path.resolveSibling(path.getFileName() + ".new");
      JSON.writeValue(part.toFile(), state);
      Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
      saved = state;
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) LoggerFactory.getLogger(StateFile.class).warn("Could not write {}: {}", path, e.toString());
      isFailing = true;
    }
  }
}
