package fams.streaming;

import static org.junit.Assert.assertTrue;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a class of the tests in a JVM of its own, for code that halts the JVM or needs a Java agent. */
public final class ChildJvm {
  private ChildJvm() {}

  /** @return standard output and standard error */
  public static String run(File directory, List<String> options, Class<?> main) throws Exception {
    List<String> command = new ArrayList<>(Arrays.asList(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1"));
    command.addAll(options);
    command.addAll(Arrays.asList("-cp", System.getProperty("java.class.path"), main.getName()));
    File output = new File(directory, "output");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory).redirectErrorStream(true).redirectOutput(output);
    builder.environment().put("SPARK_LOCAL_IP", "127.0.0.1");
    Process process = builder.start();
    try {
      assertTrue(main.getName() + " did not exit", process.waitFor(3, TimeUnit.MINUTES));
    } finally {
      process.destroyForcibly();
    }
    return new String(Files.readAllBytes(output.toPath()), StandardCharsets.UTF_8);
  }
}
