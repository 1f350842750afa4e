package minos.execution;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import minos.check.linear.Linearizability;
import minos.check.online.LinearizabilityMonitor;
import minos.check.online.LinearizabilityViolation;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.UnexpectedReplyException;
import minos.fault.FaultRecord;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.inject.ActiveFaultJournal;
import minos.history.Op;
import minos.log.MinosLog;
import minos.outcome.Doubt;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.run.BallastLimits;
import minos.run.Coverage;
import minos.run.DescribedStore;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.StoreMemory;
import minos.run.Test;
import minos.run.ballast.BallastProbe;
import minos.run.loop.FinalCheck;
import minos.run.loop.RunAbortedException;
import minos.run.loop.Runner;
import minos.run.trust.NotTestedFinder;
import minos.run.trust.RunTrustCheck;
import minos.secret.Masker;
import minos.sighting.SightingLog;
import minos.time.Time;
import minos.time.WallClock;
import minos.untested.NotTested;
import minos.untested.NotTestedText;

/** Runs clients and faults on a started cluster, and checks the history live if possible. */
final class LoadPhase {
  /**
   * How long the live check may take to catch up after the run; it is short, because the recorded
   * history is checked anyway.
   */
  private static final Duration LIVE_CHECK_TIMEOUT = Duration.ofSeconds(10);

  private static final MinosLog LOG = MinosLog.of(LoadPhase.class);
  private static final String CANCELLED = "Minos ended this run early";

  private final RunRequest request;
  private final RunListener listener;

  private final StoreMemory storeMemory;

  /** What earlier runs found the servers to lack; this run's cluster does not prepare it. */
  private final Map<Capability, String> knownLacks;

  private volatile Optional<Runner> runner = Optional.empty();
  private volatile boolean stopRequested;
  private volatile boolean isStarting = true;
  private volatile boolean isCancelled;

  /**
   * The result of the load phase.
   *
   * @param outcome the findings and doubts so far, before the history is checked
   */
  record Result(
      RunInfo info,
      Outcome outcome,
      List<FaultRecord> faults,
      Coverage coverage,
      Optional<LiveChecker> liveChecker,
      SightingLog sightings) {
    Result withOutcome(Outcome newOutcome) {
      return new Result(info, newOutcome, faults, coverage, liveChecker, sightings);
    }
  }

  LoadPhase(
      RunRequest request,
      RunListener listener,
      StoreMemory storeMemory,
      Map<Capability, String> knownLacks) {
    this.storeMemory = storeMemory;
    this.knownLacks = knownLacks;
    this.request = request;
    this.listener = listener;
  }

  /** Asks the load to stop, even if it has not started yet. Thread-safe. */
  void stop() {
    stopRequested = true;
    runner.ifPresent(Runner::stop);
  }

  /** No other thread may touch the event loop of a simulation, so it ends at its next status. */
  void cancel() {
    isCancelled = true;
  }

  boolean isStarting() {
    return isStarting;
  }

  /** Throws if the running servers do not support a fault that the user requested. */
  void requireFaultSupport(Cluster cluster) throws ClusterFailed {
    if (!cluster.lacks().isEmpty() || !knownLacks.isEmpty()) {
      request.test().faults().requireInjectable(faultSupport(cluster));
    }
  }

  private FaultSupport faultSupport(Cluster cluster) {
    return request.runnableTest().faultSupport(knownLacks).without(cluster.lacks());
  }

  /** Tests what ballast (background writes) the store accepts, or reuses an earlier result. */
  BallastProbe.Result probeBallast(Cluster cluster, Time time) {
    BallastLimits requested =
        request.system() instanceof DescribedStore store
            ? store.ballastLimits(request.test())
            : BallastLimits.NOT_REQUESTED;
    Deployment deployment = request.test().deployment();
    var setup = new StoreMemory.ProbedSetup(requested, deployment.world(), deployment.variables());
    boolean isBallastOff = requested.valueBytes().isEmpty();
    Optional<BallastLimits> knownLimits =
        isBallastOff ? Optional.of(requested) : storeMemory.ballastLimits(setup);
    if (knownLimits.isPresent()) {
      return new BallastProbe.Result(
          knownLimits.get().forLaterRun(request.test()), /* mayHaveBrokenStore= */ false);
    }
    RunPlan plan = request.runnableTest().plan(faultSupport(cluster));
    BallastProbe.Result probed = BallastProbe.run(cluster, time, plan, () -> stopRequested);
    // Cache only if a write succeeded. If none did, the store may just have been slow to start.
    if (probed.limits().valueBytes().isPresent() && !stopRequested) {
      storeMemory.addBallastLimits(setup, probed.limits());
    }
    return probed;
  }

  /** Runs the load on a cluster, and writes the history to the sink. */
  Result run(
      Cluster cluster,
      BallastLimits ballast,
      Time time,
      RunInfo info,
      HistorySink sink,
      ActiveFaultJournal journal,
      RunFolder folder) {
    SightingLog sightings = cluster.sightingLog().orElseGet(SightingLog::new);
    Test test = request.test();
    Optional<LiveChecker> liveChecker = startLiveChecker();
    // Declared outside the try, since an aborted run needs the start time too: without it, the
    // logs of its nodes are not read.
    RunInfo startedInfo = info;
    try {
      FaultSupport support = faultSupport(cluster);
      warnOfUnknownLeader(test.faults().scheduledKinds(support));
      RunPlan plan =
          request.runnableTest().plan(support).withStoreState(ballast, storeMemory, test);
      NotTestedFinder notTestedFinder = new NotTestedFinder(request.runnableTest(), support, plan);
      NotTestedText.sentences(notTestedFinder.requiredButImpossible())
          .forEach(why -> listener.onWarning(Masker.maskOutput("this run cannot pass. " + why)));
      Runner activeRunner = createRunner(plan, cluster, time, sink, journal, liveChecker);
      startedInfo = withStartTime(info, activeRunner);
      sightings.start(folder.path().resolve(RunLineage.TEMPORARY_FILE), activeRunner::nanos);
      runner = Optional.of(activeRunner);
      if (stopRequested) {
        activeRunner.stop();
      }
      listener.onPhase("running");
      RunResult result = activeRunner.run(request.runnableTest(), finalCheck());
      liveChecker.ifPresent(LiveChecker::close);
      List<NotTested> notTested =
          notTestedFinder.findAfterRun(result).stream()
              .map(entry -> entry.mapStrings(Masker::maskOutput))
              .toList();
      Outcome outcome = outcomeOf(result, notTested, cluster);
      return new Result(
          startedInfo
              .withMessageCount(cluster.messages())
              .withFlawDeviations(cluster.flawDeviations())
              .withLoadDuration(result.phases().getFirst().endNanos()),
          withStopReason(outcome, liveChecker),
          result.faults().stream().map(RunMasker::mask).toList(),
          result
              .operations()
              .coverage()
              .withNotTested(notTested)
              .plusTested(notTestedFinder.attemptedSubjects(result)),
          liveChecker,
          sightings);
    } catch (RuntimeException e) {
      return new Result(
          startedInfo,
          outcomeOfAbort(e),
          faultsUntilAbort(),
          Coverage.NONE,
          liveChecker,
          sightings);
    } finally {
      liveChecker.ifPresent(LiveChecker::close);
      sightings.stop();
      runner = Optional.empty();
    }
  }

  private Outcome outcomeOf(RunResult result, List<NotTested> notTested, Cluster cluster) {
    return RunTrustCheck.outcome(
            result, request.test().clients().settings().availability(), request.checksInvariants())
        .mapFindings(RunCheck.BALLAST, RunMasker::maskCounterexample)
        .withDoubts(RunTrustCheck.shortLoadDoubts(result, request.test()))
        .withDoubts(RunTrustCheck.coverageDoubts(notTested, result.stopped()))
        .withDoubts(
            cluster.foreignCall().map(RepeatabilityCheck::foreignThreadDoubts).orElse(List.of()));
  }

  private Outcome outcomeOfAbort(RuntimeException cause) {
    if (cause instanceof UnexpectedReplyException reply) {
      return RunTrustCheck.outcome(reply);
    }
    if (isCancelled) {
      // Nothing went wrong, and a violation that the run has found needs no excuse.
      return Outcome.EMPTY.withDoubts(
          Doubt.of(RunCheck.RUN, Doubt.Rank.HINT, List.of(CANCELLED + ".")));
    }
    LOG.error("the run was aborted", cause);
    return Outcome.aborted("The run was aborted: " + cause.getMessage() + ".");
  }

  /** An aborted run can still have a violation, whose report and replay need the faults. */
  private List<FaultRecord> faultsUntilAbort() {
    String why = isCancelled ? CANCELLED : "the run was aborted";
    return runner.map(Runner::faults).orElse(List.of()).stream()
        .map(fault -> fault.healed() ? fault : fault.asUnobserved(why))
        .map(RunMasker::mask)
        .toList();
  }

  private void warnOfUnknownLeader(List<NamedFaults> kinds) {
    for (NamedFaults kind : kinds) {
      if (kind.targetDependsOnLeader() && !request.system().tellsWhoLeads()) {
        listener.onWarning(
            "%s does not report its leader, so %s hits a random node and is reported as %s"
                .formatted(
                    request.system().storeName(), kind.name(), kind.leaderlessVariant().name()));
      }
    }
  }

  private Runner createRunner(
      RunPlan plan,
      Cluster cluster,
      Time time,
      HistorySink sink,
      ActiveFaultJournal journal,
      Optional<LiveChecker> liveChecker) {
    Consumer<Op> opConsumer = liveChecker.<Consumer<Op>>map(sink::andThen).orElse(sink);
    RunMasker masker = new RunMasker();
    return new Runner(
        plan,
        cluster,
        time,
        request.test().isSimulated() ? opConsumer : op -> opConsumer.accept(masker.mask(op)),
        journal,
        status -> {
          liveChecker.ifPresent(checker -> listener.onCheckProgress(checker.progress()));
          isStarting = status.counts().ok() == 0 && status.phase() == RunResult.Phase.LOAD;
          listener.onStatus(status);
          if (isCancelled && request.test().isSimulated()) {
            time.after(
                /* delayNanos= */ 0,
                () -> {
                  throw new RunAbortedException();
                });
          }
          stopIfAllNodesExited(cluster);
          runner.ifPresent(this::failFastOnBallastViolation);
        });
  }

  private void failFastOnBallastViolation(Runner activeRunner) {
    if (request.failFast() && activeRunner.hasBallastViolation()) {
      activeRunner.stop();
    }
  }

  /**
   * Ends the run if all nodes have exited for good: clients would only wait for timeouts, and final
   * reads would be repeated in vain.
   */
  private void stopIfAllNodesExited(Cluster cluster) {
    if (!stopRequested && cluster.isExtinct()) {
      listener.notice("ending the run: all nodes have exited");
      stop();
    }
  }

  /** Starts the live check; empty if the workload is not checked for linearizability. */
  private Optional<LiveChecker> startLiveChecker() {
    if (!(request.runnableTest().checker() instanceof Linearizability linear)) {
      if (request.failFast()) {
        listener.onWarning(
            "--fail-fast has no effect: this workload can be checked only after the run");
      }
      return Optional.empty();
    }
    boolean isSynchronous = request.test().isSimulated();
    return Optional.of(
        new LiveChecker(
            LinearizabilityMonitor.ofRun(linear),
            isSynchronous,
            LIVE_CHECK_TIMEOUT,
            this::onViolation));
  }

  private void onViolation(LinearizabilityViolation violation) {
    LOG.info("{}", violation.sentence());
    if (request.failFast()) {
      listener.notice("stopping at " + violation.detectionTime() + ": " + violation.sentence());
      runner.ifPresent(Runner::stop);
    }
  }

  /**
   * Chooses how the run checks that the cluster has recovered. Only simulated runs that hunt or
   * reproduce node bugs check liveness, because that check takes nodes down, which a user's store
   * need not tolerate.
   */
  private FinalCheck finalCheck() {
    // A swarm run also draws the simulation's settings from its seed.
    boolean isBugHunt =
        request.test().faults().checksNodes() || request.test().deployment().swarm();
    if (isBugHunt && request.test().isSimulated()) {
      return FinalCheck.LIVENESS;
    }
    boolean simulatesUserCode = request.system().simulatesForeignCode();
    return simulatesUserCode ? FinalCheck.REQUESTS_AND_SETTLING : FinalCheck.REQUESTS;
  }

  /** Adds the violation at which {@code --fail-fast} stopped the run, if any. */
  private Outcome withStopReason(Outcome outcome, Optional<LiveChecker> liveChecker) {
    if (!request.failFast()) {
      return outcome;
    }
    return liveChecker
        .flatMap(LiveChecker::violation)
        .map(violation ->
            RunTrustCheck.withStopReason(outcome, violation.detectionTime(), violation.reason()))
        .orElse(outcome);
  }

  /** Adds the wall-clock start time of a real run, for converting node timestamps. */
  private RunInfo withStartTime(RunInfo info, Runner activeRunner) {
    Instant startTime = WallClock.now().minusNanos(activeRunner.nanos());
    return request.test().isSimulated()
        ? info
        : info.withClusterEntry(RunInfo.LOAD_START_KEY, startTime.toString());
  }
}
