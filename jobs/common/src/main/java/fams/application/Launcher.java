package fams.application;

import static fams.application.Threads.daemon;
import static fams.application.Threads.quietly;

import fams.streaming.Signals;
import fams.streaming.SubmitDiagnostics;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs an application once this host has its assignment and its checkpoint, reports its state, and stops it between two batches.
 *
 * <p>The only argument is the file with the cluster's settings. An exit with 0 means that the application has finished, or has completed a run.
 */
public final class Launcher {
  private static final long FILES_MS = 10_000;
  private static final long REPORT_MS = 1000;
  private static final long STARTING_REPORT_MS = 200;
  /** At a shutdown of the host, the program may get its SIGTERM before the launcher does. */
  private static final long SIGNAL_MS = 1000;
  private static final long SHUTDOWN_HOOKS_MS = 20_000;
  /** service.sh takes an earlier exit for a JVM that could not start. */
  static final long MIN_UPTIME_MS = 4000;
  private static final long MAX_LOG_BYTES = 10 << 20;
  private static final int EXIT_FAILED = 1;
  private static final int EXIT_KILLED = 137;
  private static final int EXIT_TERMINATED = 143;

  private static volatile long startedNs;

  final LaunchSettings settings;
  final Checkpoint checkpoint;
  final Generation generation;
  final Versions versions;
  final Clearance clearance;
  final FileElsewhere fileElsewhere;
  final Processes processes;
  /** Null for Spark, and with `state: cache`. */
  private final StrayState strayState;
  private final Status status;
  private final Workload workload;
  private final Variables variables;
  private final Resources resources;
  /** Null without `every`. */
  private final Schedule schedule;
  volatile boolean isStopping;
  private volatile boolean isReady;
  private volatile boolean isWaiting;
  private volatile String changedFile;
  private volatile String writtenFiles;

  Launcher(LaunchSettings settings) throws Exception {
    this.settings = settings;
    List<String> values = new ArrayList<>();
    for (String name : settings.list("secret")) values.add(System.getenv(name));
    values.add(System.getProperty("spark.authenticate.secret"));
    Secrets secrets = new Secrets(values);
    RollingLog log = new RollingLog(Paths.get(settings.get("log") + ".log"), MAX_LOG_BYTES, secrets);
    System.setOut(new PrintStream(log.newStream(line -> {}), true, "UTF-8"));
    System.setErr(new PrintStream(log.newStream(line -> {}), true, "UTF-8"));
    status = new Status(settings, secrets);
    versions = new Versions(settings);
    generation = new Generation(settings);
    checkpoint = new Checkpoint(generation.storageAt(settings.get("checkpoint")), settings.get("checkpoint"), settings.get("address"), settings.runFile("checkpoint"));
    processes = new Processes("FAMS_OPS_TRACEBACK=" + System.getenv("FAMS_OPS_TRACEBACK"), settings.usesSpark());
    fileElsewhere = new FileElsewhere(settings, processes, Paths.get(System.getenv().getOrDefault("HOME", System.getProperty("user.home"))), FileElsewhere.sharedRoots());
    strayState = settings.usesSpark() || settings.get("state").equals("cache") ? null : new StrayState(settings, Paths.get("/tmp"));
    resources = new Resources(this, processes);
    workload = settings.usesSpark() ? generation.sparkWorkload(this) : new ChildProgram(settings, log, generation.assignment(), versions, processes);
    variables = new Variables(settings, System.getenv());
    clearance = new Clearance(this, workload, variables);
    schedule = settings.everyMs() == 0 ? null : new Schedule(settings, System.currentTimeMillis());
  }

  public static void main(String[] arguments) throws Exception {
    new Launcher(new LaunchSettings(Paths.get(arguments[0]))).run();
  }

  /** The time since the application's own code was called; 0 before that. */
  static long workingMs() {
    return startedNs == 0 ? 0 : Math.max(1, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs));
  }

  private void run() throws InterruptedException, IOException {
    Signals.onStop(this::stop);
    Runtime.getRuntime().addShutdownHook(new Thread(this::beforeExit, "fams-ops-exit"));
    daemon("fams-ops-report", this::report);
    daemon("fams-ops-files", () -> {
      for (;;) {
        long beganNs = System.nanoTime();
        findChangedFile();
        Thread.sleep(Math.max(FILES_MS, Resources.DISK_DUTY * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs)));
      }
    });
    clearance.await();
    if (settings.runsOnCluster()) daemon("fams-ops-heartbeat", clearance::keepHeartbeat);
    if (schedule != null) awaitNextRun();
    if (!settings.usesSpark()) fileElsewhere.beforeStart();
    if (strayState != null) quietly(() -> strayState.beforeStart(fileElsewhere.path()));
    say("starting the application");
    startedNs = System.nanoTime();
    daemon("fams-ops-watch", clearance::watch);
    resources.watch(workload);
    try {
      if (workload instanceof ChildProgram) runChild((ChildProgram) workload);
      generation.onRemovedByMaster(reason -> {
        if (!isStopping) abandon("the Spark master has removed the application: " + reason);
      });
      SparkProgram.run(settings, variables);
    } catch (Throwable failure) {
      if (isStopping) Thread.currentThread().join();
      String known = settings.usesSpark() ? SubmitDiagnostics.explain(failure) : null;
      fail(known == null ? Status.rootCauseOf(failure) : known, Status.stackTraceOf(failure));
    }
    // A stop must not look like an application that has finished.
    if (isStopping) Thread.currentThread().join();
    String unfinished = workload.unfinished();
    if (unfinished != null) fail(unfinished, "");
    // The threads of Spark and Py4J may outlive a script that has not stopped its session.
    if (settings.get("kind").equals("python")) System.exit(0);
  }

  /** Exits with the program's status. */
  private void runChild(ChildProgram program) throws InterruptedException, IOException {
    int code = program.run(variables);
    if (code == 0) Thread.sleep(SIGNAL_MS);
    if (isStopping) Thread.currentThread().join();
    if (program.killReason != null) fail(program.killReason, program.tail.text());
    say("the program has exited with status " + code);
    if (status.recordReportedFailure(program.tail.text())) System.exit(code == 0 ? EXIT_FAILED : code);
    if (code == 0 && schedule != null) quietly(() -> schedule.noteFinalException(program.hiddenFailure()));
    if (isOwnFailure(code, !settings.get("restart").isEmpty()))
      status.recordFailure(program.tail.cause().isEmpty() ? "exit code " + code + " without any output" : program.tail.cause(), program.tail.text());
    System.exit(code);
  }

  /** The output of a program that was ended from outside says nothing about it. */
  static boolean isOwnFailure(int exitCode, boolean mustKeepRunning) {
    return exitCode == 0 ? mustKeepRunning : exitCode != EXIT_KILLED && exitCode != EXIT_TERMINATED;
  }

  private void awaitNextRun() throws InterruptedException, IOException {
    // A query may have had no records in that run.
    if (schedule.hasJustSucceeded(versions.current())) quietly(checkpoint.section("query.").isEmpty() ? versions::markProven : versions::markReady);
    if (!schedule.isDue(System.currentTimeMillis())) {
      isWaiting = true;
      writeState();
      for (long waitedMs = 0; !schedule.isDue(System.currentTimeMillis()); waitedMs += STARTING_REPORT_MS) {
        Thread.sleep(STARTING_REPORT_MS);
        if (waitedMs % FILES_MS == 0) clearance.checkWhileWaiting();
      }
      clearance.await();
    }
    schedule.beginRun(versions.current(), System.currentTimeMillis());
    isWaiting = false;
  }

  /** Ends the process at once, without its shutdown hooks: another copy may be working. The next start waits and says why. */
  void abandon(String reason) {
    say("stopping the application: " + reason);
    status.recordFailure(reason, "");
    quietly(versions::cancelTrial);
    isStopping = true;
    workload.kill();
    Runtime.getRuntime().halt(EXIT_FAILED);
  }

  private void report() throws InterruptedException {
    Path console = Paths.get(settings.get("log") + ".out");
    for (;;) {
      Workload.Phase phase = startedNs == 0 ? Workload.Phase.STARTING : workload.phase();
      if (phase != Workload.Phase.STARTING && !isStopping) quietly(phase == Workload.Phase.PROVEN ? versions::markProven : versions::markReady);
      // `launch` returns once this is reported, and a backup may follow at once.
      if (!isReady && phase != Workload.Phase.STARTING) findWrittenFiles();
      isReady |= phase != Workload.Phase.STARTING;
      writeState();
      // Child processes and native code write past System.out.
      if (console.toFile().length() > MAX_LOG_BYTES) quietly(() -> FileChannel.open(console, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING).close());
      Thread.sleep(isReady || isWaiting ? REPORT_MS : STARTING_REPORT_MS);
    }
  }

  private void findChangedFile() {
    quietly(() -> changedFile = InstalledFiles.findChanged(settings.version().resolve("shipped/code"), settings.code()));
    findWrittenFiles();
  }

  private void findWrittenFiles() {
    if (!settings.usesSpark() && startedNs != 0) quietly(fileElsewhere::look);
    lookForStrayState();
    quietly(() -> writtenFiles = WrittenFiles.describe(settings.version(), fileElsewhere.path()));
  }

  private void lookForStrayState() {
    if (strayState != null) quietly(() -> strayState.look(fileElsewhere.path()));
  }

  private void writeState() {
    Hold reason = clearance.hold;
    if (schedule != null) quietly(() -> schedule.recordOverrun(System.currentTimeMillis()));
    status.write(isHeld(reason, startedNs != 0) ? "held" : isStopping ? "stopping" : isWaiting ? "waiting" : isReady ? "running" : "starting", reason, state -> {
      if (startedNs != 0 && settings.usesSpark()) state.put("appId", JobWatch.appId()).put("webUrl", generation.webUrl());
      if (reason != null && reason.problem == Hold.Problem.REVERTED) state.put("problem", reason.problem.label()).put("acceptFile", settings.runFile("last-run").toString());
      if (schedule != null) state.raw("schedule", schedule.describe().toString());
      if (strayState != null) strayState.describe(state);
      state.put("deletedFile", clearance.deletedFiles.lasting(workingMs()));
      workload.describe(state.put("changedFile", changedFile).raw("written", writtenFiles).raw("resources", resources.describe()));
    });
  }

  /** An application that has started goes on through an outage of Kafka or the storage. */
  static boolean isHeld(Hold hold, boolean hasStarted) {
    return hold != null && (!hasStarted || hold.cause != Hold.Cause.UNAVAILABLE);
  }

  private void stop() {
    isStopping = true;
    say("stopping the application");
    quietly(versions::cancelTrial);
    try {
      workload.drain(Long.parseLong(settings.get("drainMs")));
    } catch (InterruptedException e) {
      // This thread is never interrupted.
    }
    if (startedNs != 0) quietly(clearance::noteFiles);
    lookForStrayState();
    System.exit(EXIT_TERMINATED);
  }

  /** Ends the process from another thread, because the caller may hold a lock that a shutdown hook needs. Never returns. */
  void fail(String summary, String details) {
    if (!isStopping) {
      quietly(() -> status.recordReportedFailure(""));
      status.recordFailure(summary, details);
      say("the application has failed: " + summary + (details.isEmpty() ? "" : "\n" + details));
      new Thread(() -> System.exit(EXIT_FAILED), "fams-ops-fail").start();
    }
    new Semaphore(0).acquireUninterruptibly();
  }

  /** Also runs if the application calls System.exit itself, as Spark does for a Python script that has failed. */
  private void beforeExit() {
    daemon("fams-ops-halt", () -> {
      Thread.sleep(SHUTDOWN_HOOKS_MS);
      Runtime.getRuntime().halt(isStopping ? EXIT_TERMINATED : EXIT_FAILED);
    });
    if (isStopping) return;
    quietly(() -> status.recordReportedFailure(""));
    if (startedNs == 0) return;
    quietly(workload::synchronize);
    quietly(checkpoint::requireOwnership);
    quietly(clearance::noteFiles);
    if (clearance.hold == null) quietly(clearance::markState);
    findChangedFile();
    writeState();
    concludeTrial(versions, clearance.hold, workload);
    try {
      Thread.sleep(Math.max(0, MIN_UPTIME_MS - ManagementFactory.getRuntimeMXBean().getUptime()));
    } catch (InterruptedException e) {
      // This thread is never interrupted.
    }
  }

  /** At an exit that nobody asked for. A trial that stays counts against the version. */
  static void concludeTrial(Versions versions, Hold hold, Workload workload) {
    // A failure during an outage of Kafka or the storage says nothing about a new version.
    if (hold != null) quietly(versions::cancelTrial);
    else if (workload.phase() == Workload.Phase.PROVEN) quietly(versions::markProven);
    else if (workload.hasFailedAfterProgress()) quietly(versions::cancelTrial);
  }

  static void say(String message) {
    System.err.println("fams-ops: " + message);
  }
}
