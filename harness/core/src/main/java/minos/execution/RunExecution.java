package minos.execution;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.Verdict;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Node;
import minos.cluster.SystemCalls;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.inject.ActiveFaultJournal;
import minos.local.Folders;
import minos.log.MinosLog;
import minos.log.RunLog;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.results.ActiveFaultJournalFile;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.KilledRuns;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.SoftwareVersions;
import minos.results.VerdictJson;
import minos.results.logs.NodeLogs;
import minos.run.BallastLimits;
import minos.run.DescribedStore;
import minos.run.StoreMemory;
import minos.run.Test;
import minos.run.ballast.BallastProbe;
import minos.run.loop.RunAbortedException;
import minos.run.series.Job;
import minos.run.series.Neighbourhood;
import minos.secret.Masker;
import minos.sighting.SightingLog;
import minos.time.Time;
import minos.time.WallClock;

/**
 * Executes one test: creates its folder, runs the load and checks the history. After a failure, the
 * cluster is still removed and the partial history checked.
 */
public final class RunExecution implements Job<FinishedRun, Exception> {

  private static final MinosLog LOG = MinosLog.of(RunExecution.class);

  private final RunRequest request;
  private final RunListener listener;
  private final LoadPhase loadPhase;
  private final CheckPhase checkPhase;

  private final StoreMemory storeMemory;
  private final Map<Capability, String> knownLacks;
  private volatile Optional<Cluster> runningCluster = Optional.empty();
  private volatile Optional<Time> eventLoop = Optional.empty();

  private volatile boolean aborted;
  private volatile boolean stopped;
  private boolean sendsMarks;
  private Optional<Neighbourhood.Stay> stay = Optional.empty();

  public RunExecution(RunRequest request, RunListener listener) {
    this(request, listener, new StoreMemory());
  }

  /**
   * Creates a run that shares a memory of the faults tested so far with other runs of its store.
   * Simulated runs ignore that memory to stay deterministic.
   */
  public RunExecution(RunRequest request, RunListener listener, StoreMemory sharedMemory) {
    this.storeMemory = request.test().isSimulated() ? new StoreMemory() : sharedMemory;
    this.request = request;
    this.listener = listener;
    this.knownLacks = storeMemory.clocksOf(request.test().deployment()).knownLacks();
    this.loadPhase = new LoadPhase(request, listener, storeMemory, knownLacks);
    this.checkPhase = new CheckPhase(request, listener);
  }

  /**
   * Runs the test until its verdict, on the calling thread.
   *
   * @throws ClusterFailed if the cluster did not start; {@code verdict.json} says so, too
   * @throws FileAccessException if the folder cannot be written
   */
  @Override
  public FinishedRun execute() throws FileAccessException, ClusterFailed {
    try {
      return executeWithValuesThatFit();
    } finally {
      stay.ifPresent(Neighbourhood.Stay::end);
    }
  }

  /** Containers, pods and the stores of Minos have files and ports of their own. */
  @Override
  public void enter(Neighbourhood neighbourhood) {
    if (request.system() instanceof DescribedStore
        && request.test().deployment().world().relaysMessages()) {
      stay = Optional.of(neighbourhood.enter(request.system().storeName()));
    }
  }

  private FinishedRun executeWithValuesThatFit() throws FileAccessException, ClusterFailed {
    FinishedRun finished = executeOnce();
    if (!sendsMarks
        || stopped
        || aborted
        || request.test().isSimulated()
        || leavesClusterRunning()
        || !RunLineage.suggestsRefusedMarks(finished)) {
      return finished;
    }
    listener.notice(
        "running again with small values, since the store refused nine-digit ones; see "
            + finished.folder().path());
    storeMemory.noteRefusedMarks();
    return executeOnce();
  }

  private FinishedRun executeOnce() throws FileAccessException, ClusterFailed {
    Test test = request.test();
    Instant started = WallClock.now();
    RunFolder folder = RunFolder.create(request.resultsFolder(), test.name(), started);
    RunInfo info =
        new RunInfo(
            test,
            started,
            SoftwareVersions.current(),
            /* clusterInfo= */ Map.of(),
            /* knownBug= */ Optional.empty());
    info.writeTo(folder);
    listener.onFolder(folder);
    try (RunLog log = FileAccessException.writeOrThrow(folder.logFile(), RunLog::open)) {
      log.info(info.repeatCommand(folder.path().toString()));
      try (HistorySink sink = new HistorySink(folder, test.isSimulated())) {
        LoadPhase.Result loadResult = runLoadPhase(folder, info, sink);

        FinishedRun finished = checkPhase.checkAndStore(folder, loadResult, stay);
        if (!aborted) {
          updateStoreMemory(finished);
        }
        boolean hasFindings = !finished.outcome().findings().isEmpty();
        if (!hasFindings && Files.exists(folder.dataFolder())) {
          Folders.deleteTemporary(folder.dataFolder());
        }
        return finished;
      }
    } catch (ClusterFailed e) {

      if (ClusterFailed.exitsBehind(e).isEmpty() && !test.isSimulated()) {
        e.withExits(DeadThreads.atStart(NodeLogs.beforeLoad(folder, info)));
      }
      String why = Masker.maskOutput(String.valueOf(e.getMessage()));
      Verdict verdict =
          Verdict.unknown(RunCheck.RUN.label(), "The cluster did not start: " + why + ".");
      folder.write("verdict.json", VerdictJson.toJson(verdict, /* checkNanos= */ 0));
      throw new ClusterFailed(e.isLogged() ? why + "; details are in " + folder.logFile() : why, e);
    } finally {
      // After the checks, which must see the logs as the servers wrote them.
      if (!test.isSimulated()) {
        RunMasker.maskFiles(folder.nodesFolder());
        RunMasker.maskFiles(folder.dataFolder());
      }
      folder.path().resolve(RunLineage.TEMPORARY_FILE).toFile().delete();
    }
  }

  private void updateStoreMemory(FinishedRun finished) {
    // Count faults as tested even if the run failed: the suite fails anyway, and later runs should
    // try other faults.
    storeMemory.addTested(finished.faults());
    Outcome outcome = finished.outcome();
    // The opening is the first faults of a dense schedule; later runs skip those already survived.
    storeMemory.addOpeningCoverage(request.test(), finished.faults(), outcome.validity());
    if (!outcome.findings().isEmpty()) {
      boolean hasHung = !outcome.findingsOf(RunCheck.RECOVERY).isEmpty();
      storeMemory.addFailedRun(finished.faults(), hasHung);
    }
  }

  /**
   * Stops the current or upcoming load; the partial history is still checked. If the check is
   * already running, cancels it. Thread-safe.
   */
  @Override
  public void stop() {
    stopped = true;
    loadPhase.stop();
    checkPhase.cancelAndSkipRerun();
  }

  /** Like {@link #stop}, but lets a running check finish. Thread-safe. */
  public void stopLoad() {
    stopped = true;
    loadPhase.stop();
  }

  /**
   * Aborts the run at once, in any phase. {@link #execute} returns an unknown verdict or throws.
   */
  @Override
  public void cancel() {
    if (!aborted) {
      aborted = true;
      loadPhase.cancel();
      eventLoop.ifPresent(this::abortEventLoop);
      checkPhase.cancel();
    }
  }

  @Override
  public boolean isStarting() {
    return loadPhase.isStarting();
  }

  public boolean isAborted() {
    return aborted;
  }

  /**
   * Ends the run by throwing on its event loop. If faults would outlive Minos, it throws an
   * ordinary exception, after which they are healed; {@link RunAbortedException} skips healing.
   */
  private void abortEventLoop(Time time) {
    boolean mustHeal = request.test().deployment().world().outlivesMinos();
    Time.Timer unused =
        time.after(
            0,
            () -> {
              throw mustHeal
                  ? new IllegalStateException(RunAbortedException.REASON)
                  : new RunAbortedException();
            });
  }

  @Override
  public void removeCluster() {
    runningCluster.ifPresent(Cluster::close);
  }

  private LoadPhase.Result runLoadPhase(RunFolder folder, RunInfo info, HistorySink sink)
      throws ClusterFailed, FileAccessException {
    Time time = request.runnableTest().newEventLoop();
    eventLoop = Optional.of(time).filter(any -> !request.test().isSimulated());
    if (aborted) {
      eventLoop.ifPresent(this::abortEventLoop);
    }
    try (ActiveFaultJournal journal = openJournal(folder);
        ProbedCluster probed = startAndProbe(folder, time)) {
      Cluster cluster = probed.cluster();
      for (Node node : cluster.nodes()) {
        SystemCalls.of(node).ifPresent(calls -> calls.beginLoad(storeMemory.errorPaths()));
      }
      sendsMarks =
          cluster.sightingLog().isPresent()
              && request.runnableTest().workload().writesUniqueValues()
              && !storeMemory.refusesMarks();
      if (!sendsMarks) {
        cluster.sightingLog().ifPresent(SightingLog::refuseMarks);
      }
      RunInfo fullInfo =
          info.withClusterInfo(RunMasker.mask(cluster.description()))
              .withTest(probed.ballast().recordedIn(info.test()))
              .withStoreName(request.system().storeName());
      fullInfo.writeTo(folder);
      Optional<SharingWatch> watch = stay.map(it -> watch(it, cluster));
      LoadPhase.Result loadResult;
      try {
        loadResult =
            loadPhase.run(cluster, probed.ballast(), time, fullInfo, sink, journal, folder);
      } finally {
        watch.ifPresent(SharingWatch::stop);
      }
      if (request.keepsCluster()) {
        cluster.howToReach().forEach(listener::notice);
      }
      cluster.remarks().forEach(listener::notice);
      cluster.removeOwnData().ifPresent(listener::notice);
      // A failed history write means a full disk, so other writes would fail too.
      sink.flush();
      loadResult.info().writeTo(folder);
      collectLogs(cluster, folder);
      if (!leavesClusterRunning() && !aborted) {
        loadResult = loadResult.withOutcome(runPostMortem(cluster, folder, loadResult.outcome()));
      }
      listener.onPhase(
          leavesClusterRunning() ? "leaving the cluster running" : "removing the cluster");
      return loadResult;
    }
  }

  private SharingWatch watch(Neighbourhood.Stay ownStay, Cluster cluster) {
    boolean needsFiles = request.system().promisesNothingUnder("kill").isEmpty();
    SharingWatch watch = new SharingWatch(ownStay, cluster, needsFiles, this::isStarting);
    watch.start();
    return watch;
  }

  private boolean leavesClusterRunning() {
    return request.keepsCluster() || request.system().isAttached();
  }

  /** A running cluster and its limits for ballast (background writes). */
  private record ProbedCluster(Cluster cluster, BallastLimits ballast) implements AutoCloseable {
    @Override
    public void close() {
      cluster.close();
    }
  }

  /**
   * Starts the cluster, and probes the store's size limits by writing large values. If that may
   * have damaged the cluster, starts a fresh one so that the run does not fail.
   */
  private ProbedCluster startAndProbe(RunFolder folder, Time time) throws ClusterFailed {
    Cluster cluster = startCluster(folder, time);
    BallastProbe.Result probeResult;
    try {
      loadPhase.requireFaultSupport(cluster);
      probeResult = loadPhase.probeBallast(cluster, time);
    } catch (ClusterFailed | RuntimeException e) {
      cluster.close();
      throw e;
    }
    if (!probeResult.mayHaveBrokenStore() || leavesClusterRunning()) {
      return new ProbedCluster(cluster, probeResult.limits());
    }
    LOG.info("starting the cluster again: {}", probeResult.limits().reductionReason().orElse(""));
    cluster.close();
    return new ProbedCluster(startCluster(folder, time), probeResult.limits());
  }

  private Cluster startCluster(RunFolder folder, Time time) throws ClusterFailed {
    Test test = request.test();
    for (String variable : Masker.unsetVariablesIn(String.join(" ", test.deployment().program()))) {
      throw new ClusterFailed("--program needs the environment variable " + variable + "; set it");
    }
    cleanUpKilledRuns(test.deployment().world());
    int nodeCount = test.deployment().nodes();
    String phaseLabel =
        "%s %d %s of %s"
            .formatted(
                request.system().isAttached() ? "connecting to" : "starting",
                nodeCount,
                nodeCount == 1 ? "node" : "nodes",
                request.system().storeName());
    if (test.isSimulated()) {
      listener.onPhase(phaseLabel);
    } else {
      listener.at(phaseLabel, /* progress= */ "");
    }
    SystemUnderTest.Setup setup =
        request
            .runnableTest()
            .setup(runName(folder), request.keepsCluster(), request.checksInvariants())
            .notNeeding(knownLacks.keySet())
            .leavingLogsIn(folder.nodesFolder())
            .telling(listener);
    Cluster cluster = request.system().start(setup, time);
    runningCluster = Optional.of(cluster);
    storeMemory.clocksOf(test.deployment()).addStart(setup.needs(), cluster.lacks());
    return cluster;
  }

  /** Starts a fault journal if faults would stay active after Minos is killed. */
  private ActiveFaultJournal openJournal(RunFolder folder) throws FileAccessException {
    return request.test().deployment().world().keepsJournal()
        ? ActiveFaultJournalFile.begin(folder, runName(folder), request.keepsCluster())
        : ActiveFaultJournal.NONE;
  }

  private String runName(RunFolder folder) {
    return request.test().name() + "-" + folder.path().getFileName();
  }

  /** Heals and removes the leftovers of killed runs; warns on failure. */
  private void cleanUpKilledRuns(World world) {
    if (world.hasVirtualTime()) {
      return;
    }
    try {
      KilledRuns killedRuns =
          world.keepsJournal()
              ? KilledRuns.find(request.resultsFolder())
              : new KilledRuns(List.of());
      killedRuns
          .cleanUp(abandonedRuns -> request.system().removeLeftovers(world, abandonedRuns))
          .forEach(this::warn);
    } catch (ClusterFailed | FileAccessException e) {
      warn(String.valueOf(e.getMessage()));
    }
  }

  private void collectLogs(Cluster cluster, RunFolder folder) {
    try {
      Files.createDirectories(folder.nodesFolder());
      cluster.collectLogs(folder.nodesFolder());
    } catch (IOException | RuntimeException e) {
      warn("could not collect the nodes' logs: " + e.getMessage());
    }
  }

  /**
   * Saves the servers' stack traces and data. It copies the data even if nothing has failed yet,
   * since the cluster is gone before the verdict is known.
   */
  private Outcome runPostMortem(Cluster cluster, RunFolder folder, Outcome outcome)
      throws FileAccessException {
    PostMortem postMortem = new PostMortem(folder);
    Outcome withStacks = postMortem.collectStacks(outcome, cluster);
    try {
      postMortem.saveData(cluster);
    } catch (IOException | RuntimeException e) {
      LOG.warn("could not keep the nodes' data: {}", e.toString());
    }
    return withStacks;
  }

  private void warn(String line) {
    LOG.warn("{}", line);
    listener.onWarning(line);
  }
}
