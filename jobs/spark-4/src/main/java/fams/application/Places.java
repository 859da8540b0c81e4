package fams.application;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Paths;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.hadoop.fs.Path;

/**
 * A place names the directory of a query's checkpoint in a way that holds on another host or cluster. It ends with a slash, and is `/PATH/`
 * within FAMS_OPS_CHECKPOINT, `code:/PATH/` beside the program, `work:/PATH/` for a relative path, or else a URL. A location is an absolute
 * path or a URL. Must match src/features/applications/model/places.ts.
 */
final class Places {
  static final String FILE = "file:";
  private final Map<String, String> roots = new LinkedHashMap<>();
  private final HadoopStorage.Client bucket;

  /** @param bucket the client for the bucket of `checkpoint`; null if that is on a disk */
  Places(String checkpoint, String code, String work, HadoopStorage.Client bucket) {
    roots.put("", checkpoint);
    roots.put("code:", code);
    roots.put("work:", work);
    this.bucket = bucket;
  }

  static String locationOf(Path qualified) {
    return "file".equals(qualified.toUri().getScheme()) ? qualified.toUri().getPath() : qualified.toString();
  }

  String placeOf(String location) throws IOException {
    for (var root : roots.entrySet()) {
      String path = root.getValue();
      for (String prefix : new String[] {path, path.startsWith("/") ? new File(path).getCanonicalPath() : path})
        if ((location + "/").startsWith(prefix + "/")) return root.getKey() + location.substring(prefix.length()) + "/";
    }
    return (location.startsWith("/") ? FILE : "") + location + "/";
  }

  String locationOf(String place) {
    String path = place.substring(0, place.length() - 1);
    for (var root : roots.entrySet()) if (place.startsWith(root.getKey() + "/")) return root.getValue() + path.substring(root.getKey().length());
    return path.startsWith(FILE) ? path.substring(FILE.length()) : path;
  }

  /** Null for a store whose credentials only the application has. */
  Storage storageAt(String location) {
    if (location.startsWith("/")) return new DirectoryStorage(Paths.get(location));
    boolean isInBucket = bucket != null && location.startsWith("s3a://" + URI.create(roots.get("")).getAuthority() + "/");
    return isInBucket ? new HadoopStorage(new Path(location), bucket) : null;
  }

  /** Null if {@link #storageAt} is. */
  QueryCheckpoint checkpointAt(String place) {
    Storage storage = storageAt(locationOf(place));
    return storage == null ? null : new QueryCheckpoint(storage, locationOf(place));
  }
}
