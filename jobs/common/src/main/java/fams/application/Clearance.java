package fams.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Decides whether this host may run the application: it needs the assignment and the checkpoint, before the start and for as long as it runs. */
final class Clearance {
  private static final long POLL_MS = 2000;
  /** The host that had the checkpoint notices its loss within a poll, unless its storage is slow. */
  private static final long TAKEOVER_MS = 5 * POLL_MS;
  /** A master that has restarted can count cores as granted that no executor has. Only a new registration corrects that. */
  private static final long STARVED_MS = 60_000;

  private final Launcher launcher;
  private final LaunchSettings settings;
  private final Generation generation;
  private final Checkpoint checkpoint;
  private final Heartbeat heartbeat;
  private final LastRun lastRun;
  private final Workload workload;
  private final Variables variables;
  private final Semaphore wakeUp = new Semaphore(0);
  /** The name under which the cluster knows of its state; null while it has none. */
  private volatile String markedName;
  private boolean wasWithoutFiles;
  final DeletedFiles deletedFiles;
  /** Null while the application may run. */
  volatile Hold hold;

  Clearance(Launcher launcher, Workload workload, Variables variables) {
    this.launcher = launcher;
    this.settings = launcher.settings;
    this.generation = launcher.generation;
    this.checkpoint = launcher.checkpoint;
    this.heartbeat = new Heartbeat(checkpoint, Heartbeat.INTERVAL_MS);
    this.lastRun = new LastRun(settings, generation.assignment());
    this.workload = workload;
    this.variables = variables;
    deletedFiles = new DeletedFiles(Arrays.asList(Paths.get(checkpoint.location()), Paths.get(settings.get("workingDirectory"))));
  }

  void await() throws InterruptedException {
    for (;;) {
      try {
        Assignment assignment = generation.assignment();
        DiskGuard.requireSpace(settings.runFile("full-disk"));
        requirePrimary();
        assignment.require();
        String root = settings.get("sharedDirectory");
        if (!root.isEmpty() && !Files.isDirectory(Paths.get(root))) throw new IOException(root + " does not exist: is it mounted?");
        if (settings.runsOnCluster()) heartbeat.requireNoneOfOtherCluster(assignment.clusterId(), settings.runFile("reset"), settings.runFile("changes"));
        checkpoint.resetIfRequested(settings.runFile("reset"), () -> workload.erase(checkpoint));
        workload.prepare();
        Map<String, StateMarker> markers = new LinkedHashMap<>();
        for (String name : settings.stateNames()) markers.put(name, assignment.stateMarker(name));
        String stateName = markers.keySet().iterator().next();
        boolean hadOtherHost = open(assignment, markers.containsValue(StateMarker.STATEFUL) ? StateMarker.STATEFUL : markers.get(stateName));
        String lostState = variables.keepLiteralCheckpoint(checkpoint, generation::storageAt);
        boolean hasState = hasState();
        for (Map.Entry<String, StateMarker> marker : markers.entrySet())
          if (marker.getValue() != (hasState ? StateMarker.STATEFUL : StateMarker.STATELESS)) assignment.setStateMarker(marker.getKey(), hasState);
        markedName = hasState ? stateName : null;
        setHold(null);
        if (lostState != null) {
          Thread.sleep(Launcher.MIN_UPTIME_MS);
          launcher.fail(lostState, "");
        }
        if (hadOtherHost && settings.runsOnCluster()) Thread.sleep(TAKEOVER_MS);
        return;
      } catch (Hold reason) {
        setHold(reason);
      } catch (IOException | RuntimeException e) {
        setHold(storageProblem(e));
      }
      Thread.sleep(POLL_MS);
    }
  }

  /** An old primary that returns after a takeover still has the application's ACLs. During a planned failover, which may be aborted, `phase` is set. */
  private void requirePrimary() throws Hold, IOException {
    String record = LocalFiles.read(Paths.get(settings.get("run")).getParent().resolveSibling("conf/mirror.json"));
    if (record != null && record.contains("\"role\":\"standby\"") && record.contains("\"phase\":null"))
      throw new Hold(Hold.Cause.UNASSIGNED, "the cluster is a standby");
  }

  /** A program that rebuilds its files starts without them if they are missing or outdated. */
  private boolean open(Assignment assignment, StateMarker marker) throws Hold, IOException {
    try {
      checkpoint.requireNoLostState(isCache() ? StateMarker.STATELESS : marker, !settings.usesSpark() && hasState());
      if (guardsFiles()) {
        checkpoint.requireFiles(hasNotedFiles(), launcher.fileElsewhere.lastKnown());
        checkpoint.requireFileElsewhere();
        lastRun.requireLatest(checkpoint.wasLastUsedHere());
      }
      return checkpoint.open(assignment.clusterId(), settings.usesSpark() && assignment.hasCommittedOffsets());
    } catch (Hold reason) {
      if (reason.cause != Hold.Cause.CHECKPOINT || !isCache() || settings.usesSpark()) throw reason;
      Launcher.say("starting with an empty cache, because " + reason.getMessage());
      checkpoint.startOver(checkpoint::eraseDirectory);
      return checkpoint.open(assignment.clusterId(), false);
    }
  }

  private boolean isCache() {
    return settings.get("state").equals("cache");
  }

  private boolean hasState() throws IOException {
    if (isCache()) return false;
    if (settings.usesSpark()) return checkpoint.hasContent();
    return hasFiles();
  }

  private boolean guardsFiles() {
    return !settings.usesSpark() && !isCache();
  }

  private boolean hasFiles() throws IOException {
    return launcher.fileElsewhere.path() != null || StateMarker.hasStateIn(Paths.get(checkpoint.location()), true) || StateMarker.hasStateIn(Paths.get(settings.get("workingDirectory")), false);
  }

  /** What a scheduled program leaves in its working directory is often output that somebody collects between two runs. */
  private boolean hasKeptFiles() throws IOException {
    return settings.everyMs() == 0 ? hasFiles() : StateMarker.hasStateIn(Paths.get(checkpoint.location()), true);
  }

  /** A program that has just been given `every` was noted for the files in its working directory too. */
  private boolean hasNotedFiles() throws IOException {
    return checkpoint.wereFilesOutside() ? hasFiles() : hasKeptFiles();
  }

  private void noteKeptFiles() throws Hold, IOException {
    checkpoint.noteFilesAreOutside(!StateMarker.hasStateIn(Paths.get(checkpoint.location()), true));
    checkpoint.noteFiles(true);
  }

  /** Call it at every exit: a program may delete its last file as it ends. */
  void noteFiles() throws Hold, IOException {
    if (!guardsFiles()) return;
    if (hasKeptFiles()) noteKeptFiles();
    else if (hasDeletedOwnFiles()) checkpoint.noteFiles(false);
  }

  /** Without its files, a program that still writes to one, or that has failed, has lost them to somebody else. */
  private boolean hasDeletedOwnFiles() {
    return !deletedFiles.hasAny() && !Files.exists(settings.runFile("failure"));
  }

  /** A program that has just lost its files may be about to fail, so it must outlive one poll without them. */
  private void watchFiles() throws Hold, IOException {
    if (!guardsFiles()) return;
    if (wasWithoutFiles && hasDeletedOwnFiles()) checkpoint.noteFiles(false);
    boolean hasFiles = hasKeptFiles();
    deletedFiles.observe(launcher.processes.list(), Launcher.workingMs());
    if (hasFiles) noteKeptFiles();
    wasWithoutFiles = !hasFiles && !deletedFiles.hasAny();
  }

  /** Tells the cluster of the application's first state, and regularly that a plain program is still running with it. */
  void markState() throws Hold, IOException {
    String stateName = settings.stateName();
    if (!stateName.equals(markedName) && hasState()) {
      for (String name : settings.stateNames()) generation.assignment().setStateMarker(name, true);
      markedName = stateName;
    } else if (markedName != null && launcher.fileElsewhere.hasOtherWriter() && !hasState()) {
      for (String name : settings.stateNames()) generation.assignment().setStateMarker(name, false);
      markedName = null;
    }
    if (guardsFiles() && stateName.equals(markedName)) lastRun.markIfDue();
  }

  /** Holds a scheduled application that loses its checkpoint between two runs. */
  void checkWhileWaiting() throws InterruptedException {
    try {
      checkpoint.requireOwnership();
      if (guardsFiles()) checkpoint.requireFiles(hasNotedFiles(), null);
    } catch (Hold reason) {
      await();
    } catch (IOException | RuntimeException e) {
      // The next run checks the storage anyway.
    }
  }

  /** Call it after {@link #await}. It goes on between the runs of a scheduled application. */
  void keepHeartbeat() throws InterruptedException {
    for (; ; Thread.sleep(Heartbeat.INTERVAL_MS)) if (hold == null) Threads.quietly(heartbeat::write);
  }

  private Hold storageProblem(Exception cause) {
    return new Hold(Hold.Cause.UNAVAILABLE, "cannot use the checkpoint " + checkpoint.location() + ": " + Status.rootCauseOf(cause));
  }

  void setHold(Hold reason) {
    if (reason != null && (hold == null || hold.cause != reason.cause)) Launcher.say(reason.getMessage());
    hold = reason;
  }

  /** Has the offsets of a batch committed without waiting for the next poll. */
  void requestSynchronization() {
    wakeUp.release();
  }

  void watch() throws InterruptedException {
    Assignment assignment = generation.assignment();
    long confirmedMs = Launcher.workingMs();
    long fedMs = Launcher.workingMs();
    while (hold == null || hold.cause != Hold.Cause.CHECKPOINT) {
      wakeUp.tryAcquire(POLL_MS, TimeUnit.MILLISECONDS);
      wakeUp.drainPermits();
      if (!settings.runsOnCluster() || launcher.isStopping || !JobWatch.isStarved()) fedMs = Launcher.workingMs();
      else if (Launcher.workingMs() - fedMs > STARVED_MS) launcher.abandon("the Spark master has not replaced the lost executors");
      Hold problem = null;
      // Each check also runs if the other gets no answer: a host may be cut off from Kafka alone, or from the storage alone.
      if (Launcher.workingMs() - confirmedMs >= POLL_MS) {
        attempt(this::requirePrimary);
        problem = attempt(assignment::require);
        if (problem == null) confirmedMs = Launcher.workingMs();
        else if (Launcher.workingMs() - confirmedMs > assignment.leaseMs()) launcher.abandon(problem.getMessage());
        Hold ofStorage = attempt(checkpoint::requireOwnership);
        if (problem == null) problem = ofStorage;
        if (problem == null) problem = attempt(this::watchFiles);
        if (problem == null) problem = attempt(this::markState);
      }
      if (problem == null) problem = attempt(workload::synchronize);
      if (hold == null || hold.cause == Hold.Cause.UNAVAILABLE) setHold(problem);
    }
  }

  /** @return the reason if Kafka or the storage is unavailable. Any other reason ends the process */
  private Hold attempt(Threads.Step step) {
    try {
      step.run();
      return null;
    } catch (Hold reason) {
      if (reason.cause != Hold.Cause.UNAVAILABLE) launcher.abandon(reason.getMessage());
      return reason;
    } catch (IOException | RuntimeException e) {
      return storageProblem(e);
    }
  }
}
