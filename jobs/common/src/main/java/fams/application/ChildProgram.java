package fams.application;

import fams.streaming.Json;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs a Java program, a Python program or a command as a child process; see templates/applications/program.sh. */
final class ChildProgram implements Workload {
  private static final int STOP_SECONDS = 30;
  private static final long READY_TO_PROVEN_MS = 48_000;
  /** A program that ends later may be a service that has hidden its failure. */
  private static final long SHORT_RUN_MS = 60_000;
  private static final long OUTPUT_MS = 2000;
  /** A backup suspends the program while it copies its files. */
  private static final long SUSPENDED_MS = 20_000;
  private static final long FIRST_PROBE_MS = 100;
  private static final long PROBE_MS = 2000;
  /** A worker with a wrong setting fails at once. */
  private static final long FIRST_WORKERS_MS = 2000;

  final OutputTail tail = new OutputTail();
  private final LaunchSettings settings;
  private final RollingLog log;
  private final Assignment assignment;
  private final Versions versions;
  private final Processes processes;
  private final boolean hasRunLongBefore;
  private final Path scratch = Paths.get(System.getProperty("java.io.tmpdir"));
  /** These three are null without `ready`. */
  private final ReadinessProbe probe;
  private final Readiness readiness;
  private final Exposure exposure;
  /** Set if the launcher has ended the program for a fault of its own. */
  volatile String killReason;
  private Process process;
  private Thread copier;
  private boolean isStopped;
  private final StartUp startUp = new StartUp();
  private long readyMs;
  private volatile long awakeMs;
  private volatile String lostWorkers;
  private volatile String failingLoop;
  /** Null with `every`, and for a version that was proven before this start. */
  private volatile FirstRecord firstRecord;

  ChildProgram(LaunchSettings settings, RollingLog log, Assignment assignment, Versions versions, Processes processes) throws IOException {
    this.settings = settings;
    this.log = log;
    this.assignment = assignment;
    this.versions = versions;
    this.processes = processes;
    hasRunLongBefore = versions.hasAnyRunLong();
    String port = settings.get("ready.port");
    probe = port.isEmpty() ? null : new ReadinessProbe(Integer.parseInt(port), settings.get("ready.path"), settings.get("address"));
    readiness = probe == null ? null : new Readiness(settings.runFile("unready"), versions.current());
    exposure = probe == null ? null : new Exposure(settings.runFile("exposed"), !versions.wasReady(), !settings.get("ready.host").isEmpty());
  }

  @Override
  public void prepare() throws Hold {
    if (settings.everyMs() == 0 && !versions.wasProven()) firstRecord = new FirstRecord(assignment.consumedOffsets());
  }

  @Override
  public void synchronize() throws Hold {
    if (firstRecord == null || versions.wasProven() || !isRunning()) return;
    boolean hasConsumers = assignment.hasConsumers();
    Map<String, Long> offsets = assignment.consumedOffsets();
    // Kafka may have answered only after the program's end.
    if (isRunning()) firstRecord.observe(hasConsumers, offsets, Launcher.workingMs());
  }

  private synchronized boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** @return the exit status, once all processes of the program have ended */
  int run(Variables variables) throws IOException, InterruptedException {
    // The other process would pass the probe in the program's place.
    if (probe != null && probe.isListening()) {
      if (versions.wasReady()) versions.cancelTrial();
      throw new BindException("another process listens on port " + probe.port());
    }
    Path script = scratch.resolve("fams-ops-program.sh");
    LocalFiles.replace(script, scriptOf(variables), false);
    synchronized (this) {
      while (isStopped) wait();
      process = new ProcessBuilder("sh", settings.get("programScript"), "run", settings.get("run"), script.toString(), Integer.toString(STOP_SECONDS))
          .redirectErrorStream(true).start();
      copier = new Thread(() -> copy(process.getInputStream()), "fams-ops-output");
      copier.setDaemon(true);
      copier.start();
    }
    if (probe != null) Threads.daemon("fams-ops-ready", this::watchReadiness);
    if (settings.everyMs() == 0) Threads.daemon("fams-ops-workers", this::watchWorkers);
    int status = process.waitFor();
    kill();
    copier.join(OUTPUT_MS);
    return status;
  }

  private void watchReadiness() throws InterruptedException {
    for (; isRunning(); Thread.sleep(readiness.hasAnswered() ? PROBE_MS : FIRST_PROBE_MS)) {
      if (isPausedByBackup()) continue;
      String problem = probe.problem();
      if (problem == null) problem = exposure.problem(probe, Launcher.workingMs());
      String reason = readiness.observe(problem, Launcher.workingMs());
      if (exposure.hasFailed(Launcher.workingMs())) reason = problem;
      if (reason == null) continue;
      killReason = reason;
      drain(TimeUnit.SECONDS.toMillis(STOP_SECONDS));
    }
  }

  private void watchWorkers() throws InterruptedException {
    Workers workers = new Workers();
    FailingLoop loop = new FailingLoop();
    for (; isRunning(); Thread.sleep(Launcher.workingMs() < FIRST_WORKERS_MS ? FIRST_PROBE_MS : PROBE_MS))
      Threads.quietly(() -> {
        String pid = LocalFiles.read(pidFile());
        if (pid == null || pid.isEmpty()) return;
        Path program = Paths.get("/proc", pid.trim());
        List<Path> all = processes.list();
        lostWorkers = workers.observe(program, all, Launcher.workingMs(), tail.hasException());
        failingLoop = loop.observe(program, all, Launcher.workingMs(), tail);
      });
  }

  /** See templates/scripts/program-state-copy.sh. The marker has the pid of that script. */
  private boolean isPausedByBackup() {
    Path prefix = settings.runFile("paused-");
    String[] markers = prefix.getParent().toFile().list((directory, name) -> name.startsWith(prefix.getFileName().toString()));
    return markers != null && Arrays.stream(markers).anyMatch(name -> new File("/proc", name.replaceFirst(".*paused-(\\d+)-\\d+$", "$1")).exists());
  }

  /** The version's variables apply only here, because JAVA_TOOL_OPTIONS or PATH would change the launcher. */
  private String scriptOf(Variables variables) throws IOException {
    String command = command(variables);
    StringBuilder script = new StringBuilder("echo $$ >" + quote(pidFile()) + "\n. " + quote(settings.version().resolve("version.sh")) + "\n");
    variables.environment().forEach((name, value) -> script.append("export " + name + "=" + quote(value) + "\n"));
    return script + "exec " + command + " " + quoteAll(variables.arguments()) + "\n";
  }

  private String command(Variables variables) throws IOException {
    if (settings.get("kind").equals("java")) {
      JavaCommand java = new JavaCommand(settings, scratch);
      variables.override(InlineKey.variablesFor(java.clientJars, System.getenv(), scratch));
      // version.sh sets the shell's arguments to the heap and the user's options.
      return "\"$JAVA_HOME/bin/java\" " + quoteAll(java.options) + " \"$@\" " + quoteAll(java.entry);
    }
    if (settings.get("kind").equals("plain-python"))
      return quote(settings.get("python")) + " " + quote(settings.get("pythonDriver")) + " " + quoteAll(settings.pythonEntry());
    List<String> words = new ArrayList<>(settings.list("command"));
    if (words.isEmpty()) words.add(settings.get("main"));
    Path own = settings.code().resolve(words.get(0));
    if (Files.isRegularFile(own)) words.set(0, own.toString());
    return quoteAll(words);
  }

  private static String quote(Object word) {
    return "'" + word.toString().replace("'", "'\\''") + "'";
  }

  private static String quoteAll(List<String> words) {
    return words.stream().map(ChildProgram::quote).collect(Collectors.joining(" "));
  }

  private Path pidFile() {
    return scratch.resolve("fams-ops-program.pid");
  }

  private void copy(InputStream output) {
    try (OutputStream lines = log.newStream(tail::add)) {
      byte[] buffer = new byte[1 << 16];
      for (int count; (count = output.read(buffer)) >= 0; ) lines.write(buffer, 0, count);
    } catch (IOException e) {
      // The JVM closes the stream when the process has ended.
    }
  }

  @Override
  public synchronized Phase phase() {
    long ms = Launcher.workingMs();
    try {
      if (readyMs == 0 && probe != null && readiness.hasAnswered()) readyMs = ms;
      String pid = readyMs == 0 && probe == null ? LocalFiles.read(pidFile()) : null;
      if (pid != null && !pid.isEmpty() && startUp.hasEnded(Paths.get("/proc", pid.trim()), ms)) readyMs = ms;
    } catch (IOException | UncheckedIOException e) {
      // The process or one of its threads has just ended.
    }
    if (readyMs == 0) return Phase.STARTING;
    if (killReason != null || probe != null && readiness.problem() != null) return Phase.READY;
    if (firstRecord != null && firstRecord.isAwaited()) return Phase.READY;
    return ms - readyMs >= READY_TO_PROVEN_MS && settings.everyMs() == 0 ? Phase.PROVEN : Phase.READY;
  }

  @Override
  public void describe(Json state) {
    if (Files.exists(settings.runFile("leftover"))) state.raw("hasLeftProcesses", "true");
    if (hasRunLongBefore || Launcher.workingMs() >= SHORT_RUN_MS) state.raw("hasRunLong", "true");
    state.raw("lostWorkers", lostWorkers).raw("failingLoop", failingLoop);
    long idleSince = scratch.resolve(IdleWatch.FILE).toFile().lastModified();
    if (idleSince > 0 && isRunning()) state.put("idleMs", System.currentTimeMillis() - idleSince);
    String streams = Processes.read(scratch, StreamsWatch.FILE);
    if (isRunning()) state.raw("lostThread", lostThread()).raw("streams", streams.isEmpty() ? null : streams);
    if (process != null && !isRunning()) state.put("lastException", hiddenFailure());
    String problem = probe == null || !isRunning() ? null : readiness.problem();
    if (problem != null) {
      state.put("reason", problem).put("unreadyMs", Launcher.workingMs() - readiness.sinceMs());
      return;
    }
    try {
      String pid = LocalFiles.read(pidFile());
      String stat = pid == null ? null : LocalFiles.read(Paths.get("/proc", pid.trim(), "stat"));
      if (stat == null || Character.toUpperCase(stat.charAt(stat.lastIndexOf(')') + 2)) != 'T') awakeMs = Launcher.workingMs();
      else if (Launcher.workingMs() - awakeMs > SUSPENDED_MS) state.put("reason", "its process " + pid.trim() + " is suspended by a signal");
    } catch (IOException e) {
      // The process has just ended.
    }
  }

  /** The exception that an exit status of 0 may hide; null if there is none. A script without `set -e` goes on after a step has crashed. */
  String hiddenFailure() {
    return settings.get("kind").equals("command") && tail.crash() != null ? tail.crash() : tail.finalException();
  }

  /** Null if none is lost. */
  private String lostThread() {
    long since = scratch.resolve(LostThread.FILE).toFile().lastModified();
    return since == 0 ? null : new Json().put("exception", Processes.read(scratch, LostThread.FILE)).put("ms", System.currentTimeMillis() - since).toString();
  }

  @Override
  public void drain(long timeoutMs) throws InterruptedException {
    synchronized (this) {
      isStopped = true;
      if (process == null) return;
    }
    try {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
    } catch (IOException e) {
      // The program has ended already.
    }
    process.waitFor(timeoutMs, TimeUnit.MILLISECONDS);
    kill();
    copier.join(OUTPUT_MS);
  }

  @Override
  public void killFor(String reason) {
    killReason = reason;
    kill();
  }

  @Override
  public void kill() {
    if (!Files.exists(settings.runFile("program"))) return;
    try {
      new ProcessBuilder("sh", settings.get("programScript"), "sweep", settings.get("run"), "0")
          .inheritIO().redirectInput(new File("/dev/null")).start().waitFor(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (IOException | InterruptedException e) {
      // The script ends the program when this process exits, and so does the next start.
    }
  }
}
