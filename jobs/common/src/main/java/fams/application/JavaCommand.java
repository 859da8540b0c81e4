package fams.application;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The arguments of `java` for a plain JVM program. `-jar` ignores the class path, so the manifest of the {@link JavaAgent} has it. */
final class JavaCommand {
  /** The Kafka clients of both generations, and their logging. See src/features/applications/live/software/kafka-client.ts. */
  private static final Pattern CLIENT_JARS = Pattern.compile("(kafka-clients|kafka_2.10|zkclient|zookeeper|scala-library|metrics-core|lz4|snappy-java|zstd-jni|reload4j)-.*");
  private static final Pattern LOGGING_JARS = Pattern.compile("(slf4j-(api|log4j12)|log4j)-.*");

  final List<String> options = new ArrayList<>();
  final List<String> entry;
  /** The main jar, and the one with its Kafka client unless that is nested. */
  final List<Path> clientJars = new ArrayList<>();

  JavaCommand(LaunchSettings settings, Path scratch) throws IOException {
    Path jar = settings.code().resolve(settings.get("main"));
    entry = settings.get("class").isEmpty() ? Arrays.asList("-jar", jar.toString()) : Arrays.asList("-cp", jar.toString(), settings.get("class"));
    List<Path> classPath = new ArrayList<>(Arrays.asList(jar, settings.code()));
    classPath.addAll(settings.libraries());
    try (URLClassLoader own = loaderOf(classPath)) {
      clientJars.add(jar);
      URL version = own.findResource("kafka/kafka-version.properties");
      if (version != null && version.getProtocol().equals("jar")) clientJars.add(Paths.get(URI.create(version.getPath().replaceFirst("!/.*", ""))));
      // An application.yml on the class path would hide the one in the jar. Spring Boot finds it in the working directory.
      if (has(own, "BOOT-INF/", "org/springframework/boot/loader/")) classPath.remove(settings.code());
      else addDefaults(own, Paths.get(settings.get("clientJars")), classPath);
    }
    options.add("-javaagent:" + writeAgent(scratch.resolve("fams-ops-agent.jar"), classPath.subList(1, classPath.size())));
    options.add("-Djava.io.tmpdir=" + scratch);
  }

  private void addDefaults(URLClassLoader own, Path provided, List<Path> classPath) throws IOException {
    boolean hasClient = has(own, "org/apache/kafka/clients/producer/KafkaProducer.class", "kafka/producer/Producer.class");
    boolean hasLogging = has(own, "org/slf4j/impl/StaticLoggerBinder.class", "META-INF/services/org.slf4j.spi.SLF4JServiceProvider");
    for (Path jar : hasClient ? new ArrayList<Path>() : LocalFiles.jarsIn(provided)) {
      String name = jar.getFileName().toString();
      if (CLIENT_JARS.matcher(name).matches() || !hasLogging && LOGGING_JARS.matcher(name).matches()) classPath.add(jar);
    }
    if (has(own, "log4j.properties", "log4j.xml", "log4j2.properties", "log4j2.xml", "log4j2.yaml", "log4j2.yml", "log4j2.json", "log4j2.component.properties",
        "log4j2-spring.xml")) return;
    for (String key : new String[] {"log4j.configuration", "log4j2.configurationFile"})
      if (System.getProperty(key) != null) options.add("-D" + key + "=" + System.getProperty(key));
  }

  private static boolean has(URLClassLoader loader, String... names) {
    return Stream.of(names).anyMatch(name -> loader.findResource(name) != null);
  }

  private static URLClassLoader loaderOf(List<Path> jars) throws IOException {
    URL[] urls = new URL[jars.size()];
    for (int i = 0; i < urls.length; i++) urls[i] = jars.get(i).toUri().toURL();
    return new URLClassLoader(urls, null);
  }

  /** The launcher's own jar would put its other classes and resources on the program's class path. */
  private static Path writeAgent(Path file, List<Path> classPath) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", JavaAgent.class.getName());
    manifest.getMainAttributes().putValue("Class-Path", classPath.stream().map(path -> path.toUri().toASCIIString()).collect(Collectors.joining(" ")));
    try (JarOutputStream output = new JarOutputStream(Files.newOutputStream(file), manifest)) {
      for (Class<?> type : Arrays.asList(JavaAgent.class, IdleWatch.class, LostThread.class, StreamsWatch.class)) {
        output.putNextEntry(new JarEntry(type.getName().replace('.', '/') + ".class"));
        try (InputStream input = type.getResourceAsStream(type.getSimpleName() + ".class")) {
          byte[] buffer = new byte[1 << 13];
          for (int count; (count = input.read(buffer)) >= 0; ) output.write(buffer, 0, count);
        }
      }
    }
    return file;
  }

  static String mainClassOf(LaunchSettings settings, Path jar) throws IOException {
    if (!settings.get("class").isEmpty()) return settings.get("class");
    try (JarFile file = new JarFile(jar.toFile())) {
      return file.getManifest().getMainAttributes().getValue("Main-Class");
    }
  }
}
