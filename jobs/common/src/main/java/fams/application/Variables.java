package fams.application;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Expands `${FAMS_OPS_...}` in the arguments and the environment. It is done here so that an earlier version gets the current values. */
final class Variables {
  private static final String CHECKPOINT = "FAMS_OPS_CHECKPOINT";
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{(FAMS_OPS_\\w+)}");
  private static final Pattern CHECKPOINT_DIRECTORY = Pattern.compile("(?:^|[=:,\\s])([^=:,\\s]*\\$\\{" + CHECKPOINT + "}[^/,\\s]*)");

  private final LaunchSettings settings;
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, String> overrides = new HashMap<>();

  Variables(LaunchSettings settings, Map<String, String> environment) {
    this.settings = settings;
    for (String name : settings.list("expand")) if (environment.containsKey(name)) values.put(name, environment.get(name));
  }

  /**
   * fams-ops 0.9.0 passed the text on, so an application of that release may have its state in a directory of that name. It goes on using
   * that directory until a reset, also after a restore or a failover, because a file sink's log has absolute paths.
   * @return why this version would start without that state, or null
   */
  String keepLiteralCheckpoint(Checkpoint checkpoint, Function<String, Storage> storageAt) throws Hold, IOException {
    if ("unknown".equals(checkpoint.section(Checkpoint.LITERAL).get("")))
      checkpoint.replaceSection(Checkpoint.LITERAL, hasLiteralDirectory(storageAt) ? Collections.singletonMap("", "true") : Collections.emptyMap());
    if (checkpoint.section(Checkpoint.LITERAL).isEmpty()) return null;
    String directory = settings.get("workingDirectory") + "/${" + CHECKPOINT + "}";
    if (values.remove(CHECKPOINT) != null) Launcher.say("not expanding ${" + CHECKPOINT + "}, because the application has its state in a directory of that name");
    else if (storageAt.apply(directory).names().isEmpty()) checkpoint.replaceSection(Checkpoint.LITERAL, Collections.emptyMap());
    else return "its state is in " + directory + ", to which this version no longer refers. Stop it, and move all files from there to " + checkpoint.location();
    return null;
  }

  private boolean hasLiteralDirectory(Function<String, Storage> storageAt) throws IOException {
    List<String> texts = new ArrayList<>(settings.list("arg"));
    texts.addAll(settings.section("template.").values());
    for (String text : texts)
      for (Matcher path = CHECKPOINT_DIRECTORY.matcher(text); path.find(); )
        if (Files.exists(Paths.get(path.group(1))) || !storageAt.apply(settings.get("workingDirectory") + "/" + path.group(1)).names().isEmpty()) return true;
    return false;
  }

  /** Gives variables other values, for the program and for the references to them. */
  void override(Map<String, String> changed) {
    changed.forEach(values::replace);
    overrides.putAll(changed);
  }

  List<String> arguments() {
    return settings.list("arg").stream().map(this::expand).collect(Collectors.toList());
  }

  /** Only the variables that have a reference, or another value than the launcher's. */
  Map<String, String> environment() {
    Map<String, String> environment = settings.section("template.");
    environment.replaceAll((name, text) -> expand(text));
    environment.putAll(overrides);
    return environment;
  }

  /** A Spark application shares this JVM, and Java has no setenv. Spark's own options open java.util. */
  @SuppressWarnings("unchecked")
  void applyToThisJvm() throws ReflectiveOperationException {
    if (environment().isEmpty()) return;
    Field backing = System.getenv().getClass().getDeclaredField("m");
    backing.setAccessible(true);
    ((Map<String, String>) backing.get(System.getenv())).putAll(environment());
  }

  private String expand(String text) {
    StringBuffer expanded = new StringBuffer();
    Matcher reference = REFERENCE.matcher(text);
    while (reference.find()) reference.appendReplacement(expanded, Matcher.quoteReplacement(values.getOrDefault(reference.group(1), reference.group())));
    return reference.appendTail(expanded).toString();
  }
}
