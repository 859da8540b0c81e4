package fams.application;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a plain JVM program in a class loader of its own, so that its libraries never meet those of Spark. */
final class JavaProgram implements Workload {
  private static final long READY_MS = 10_000;
  private static final long PROVEN_MS = 60_000;
  /** The Kafka clients of both generations, with their codecs and logging. */
  private static final Pattern CLIENT_JARS = Pattern.compile(
      "(kafka-clients|kafka_2.10|zkclient|zookeeper|scala-library|metrics-core|lz4|snappy-java|zstd-jni|slf4j-(api|log4j12)|log4j|reload4j)-.*");

  @Override
  public Phase phase() {
    long ms = Launcher.workingMs();
    return ms >= PROVEN_MS ? Phase.PROVEN : ms >= READY_MS ? Phase.READY : Phase.STARTING;
  }

  /** Returns with the main method. The JVM then waits for the program's threads, as it would without us. */
  static void run(LaunchSettings settings) throws Throwable {
    Path jar = settings.version().resolve("code").resolve(settings.get("main"));
    List<Path> jars = new ArrayList<>();
    jars.add(jar);
    jars.add(jar.getParent());
    jars.addAll(LocalFiles.jarsIn(settings.version().resolve("packages")));
    boolean hasOwnClient = hasKafkaClient(jars);
    if (!hasOwnClient)
      for (Path provided : LocalFiles.jarsIn(Paths.get(settings.get("sparkJars"))))
        if (CLIENT_JARS.matcher(provided.getFileName().toString()).matches()) jars.add(provided);
    ClassLoader loader = loaderOf(jars);
    if (Stream.of("log4j.properties", "log4j.xml", "log4j2.properties", "log4j2.xml").anyMatch(name -> loader.getResource(name) != null)) {
      System.clearProperty("log4j.configuration");
      System.clearProperty("log4j2.configurationFile");
    }
    Thread.currentThread().setContextClassLoader(loader);
    Method main = loader.loadClass(mainClassOf(settings, jar)).getMethod("main", String[].class);
    main.setAccessible(true);
    try {
      main.invoke(null, (Object) settings.list("arg").toArray(new String[0]));
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static boolean hasKafkaClient(List<Path> jars) throws IOException {
    try (URLClassLoader loader = loaderOf(jars)) {
      return Stream.of("org/apache/kafka/clients/producer/KafkaProducer.class", "kafka/producer/Producer.class", "BOOT-INF/")
          .anyMatch(name -> loader.getResource(name) != null);
    }
  }

  private static URLClassLoader loaderOf(List<Path> jars) throws IOException {
    URL[] urls = new URL[jars.size()];
    for (int i = 0; i < urls.length; i++) urls[i] = jars.get(i).toUri().toURL();
    return new URLClassLoader(urls, ClassLoader.getSystemClassLoader().getParent());
  }

  static String mainClassOf(LaunchSettings settings, Path jar) throws IOException {
    if (!settings.get("class").isEmpty()) return settings.get("class");
    try (JarFile file = new JarFile(jar.toFile())) {
      return file.getManifest().getMainAttributes().getValue("Main-Class");
    }
  }
}
