package minos.run.loop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ErrorPath;
import minos.cluster.SystemCalls;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.inject.ActiveFaultJournal;
import minos.fault.inject.Nemesis;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.BackgroundResults;
import minos.run.ClientPlan;
import minos.run.Coverage;
import minos.run.ErrorPathTable;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.RunResult.Phase;
import minos.run.RunStatus;
import minos.run.RunnableTest;
import minos.run.UnrecordedClient;
import minos.run.ballast.BallastLoad;
import minos.run.ballast.BallastProbe;
import minos.run.loop.RunSteps.Step;
import minos.run.trust.ClusterRecoveryCheck;
import minos.time.Time;

/**
 * Performs a run on one event loop: load with faults, drain, heal, final reads. Every operation
 * goes to a sink at once; the history is not kept here.
 */
public final class Runner {

  /** The time limit of the final reads if the user has stopped the run. */
  private static final long STOPPED_READS_LIMIT_NANOS = 5_000_000_000L;

  private final RunPlan plan;
  private final Time time;
  private final Cluster cluster;
  private final Consumer<RunStatus> listener;
  private final HistoryRecorder recorder;
  private final List<String> nodes;
  private final Nemesis nemesis;
  private final LogicalProcesses processes;
  private final OperationStarter load;
  private final NemesisProcess nemesisProcess;

  private final LeaderRecorder leaders;
  private final ServerObserver servers;

  private final Optional<BallastLoad> ballast;
  private final ReplicaComparison replicas;
  private final Ticks ticks = new Ticks();
  private final RunSteps steps;
  private final RunEventDispatcher dispatcher;
  private final LoadLength loadLength;
  private Generator workloadFinalReads = Generators.nothing();
  private Generator remainingLoad = Generators.nothing();
  private Optional<FinalReadRunner> finalReads = Optional.empty();

  private volatile boolean stopRequested;

  /** Creates a run whose cluster ends with this process, so that its faults need no journal. */
  public Runner(
      RunPlan plan, Cluster cluster, Time time, Consumer<Op> sink, Consumer<RunStatus> listener) {
    this(plan, cluster, time, sink, ActiveFaultJournal.NONE, listener);
  }

  /**
   * Creates a run, waits until its clients are ready, and starts its clock.
   *
   * @param sink receives every line of the history in order, on the loop
   * @param journal receives every fault before it is injected
   * @param listener receives the status about once a second, on the loop
   */
  public Runner(
      RunPlan plan,
      Cluster cluster,
      Time time,
      Consumer<Op> sink,
      ActiveFaultJournal journal,
      Consumer<RunStatus> listener) {
    this.plan = plan;
    this.time = time;
    this.cluster = cluster;

    ClientConnections connections =
        new ClientConnections(
            ClientConnections.sourceFor(cluster, plan), plan.clients().pipelineDepth());
    List<Client> clients = connections.openAndWarmUp(plan, time);
    this.nodes = cluster.roles().clientNodes();
    this.recorder = new HistoryRecorder(time, sink, new FaultObserver(cluster));
    Optional<RunPlan.AdaptiveLoad> adaptive = plan.clients().adaptiveLoad();
    Optional<AdaptiveRate> rate = adaptive.map(it -> new AdaptiveRate(it.rateMax(), it.seed()));
    Optional<Rereads> rereads =
        adaptive.filter(RunPlan.AdaptiveLoad::rereads).map(it -> new Rereads());
    Optional<ClientRouter> router =
        plan.clients().areRouted()
            ? Optional.of(new ClientRouter(nodes, time::nanos, rate, clients.size()))
            : Optional.empty();
    this.nemesis = new Nemesis(cluster, time, recorder, journal, plan.faults().seed());
    this.processes =
        new LogicalProcesses(
            connections, clients, router, time, recorder, plan.timeouts().opTimeout());
    this.load =
        plan.operations()
            .script()
            .<OperationStarter>map(
                script -> new ScriptedOperationStarter(script.load(), processes, time, recorder))
            .orElseGet(() ->
                new GeneratedOperationStarter(plan, processes, time, recorder, rate, rereads));

    this.servers = new ServerObserver(cluster, time, nemesis, recorder);
    this.leaders = new LeaderRecorder(cluster, time, recorder);
    var unrecordedClients =
        new UnrecordedClient.Factory(cluster, time, plan.timeouts().opTimeout())
            .skipIndices(BallastProbe.OPERATIONS_MAX);
    this.ballast = createBallast(unrecordedClients);
    this.replicas =
        new ReplicaComparison(plan, cluster, time, recorder.changedObjects(), unrecordedClients);
    LoadSurges surges = new LoadSurges(load, plan.clients().surgeFactor(), time);
    FaultPacer pacer = new FaultPacer(plan, cluster, nemesis, recorder.observer(), leaders);
    this.dispatcher = new RunEventDispatcher(plan, cluster, recorder, leaders, router, rereads);
    Runnable onFaultChange =
        () -> {
          dispatcher.onFaultsChanged(nemesis.records());
          load.shiftScriptBy(pacer.shiftNanos());
        };
    Duration injectOrHealTimeout = plan.timeouts().faultTimeout().plus(cluster.startTimeout());
    this.nemesisProcess =
        new NemesisProcess(
            nemesis, pacer, onFaultChange, time, recorder, surges, injectOrHealTimeout);
    this.listener = listener;
    this.steps = new RunSteps(time, this::afterTask, recorder::nanosSinceStart, this::reportStatus);
    this.loadLength = new LoadLength(plan, cluster, nemesisProcess, recorder);
    dispatcher.watch(processes.clientReserve(), ballast);
  }

  /** Empty if the run has no ballast (background writes). */
  private Optional<BallastLoad> createBallast(UnrecordedClient.Factory clients) {
    var context = new BallastLoad.LoadContext(plan.background(), nodes, clients, time, this::nanos);
    return plan.background().ballast().valueBytes().isPresent()
        ? Optional.of(new BallastLoad(context))
        : Optional.empty();
  }

  /**
   * Runs the test to its end on the calling thread, which becomes the thread of the event loop.
   * Afterwards, clients are closed, and faults are healed unless the run was aborted.
   *
   * @throws RunAbortedException if a task on the loop throws it; faults are then not healed
   * @throws IllegalStateException if a client breaks its contract, or the sink throws; faults that
   *     could not be healed are suppressed exceptions
   */
  public RunResult run() {
    return perform(/* finalCheck= */ result -> result);
  }

  /**
   * Performs the run, then checks that the cluster has recovered. Saves nothing to disk.
   *
   * @param runnable the test from which the plan was made
   */
  public RunResult run(RunnableTest runnable, FinalCheck check) {

    ClientPlan clients = runnable.test().clients();
    var recovery =
        new ClusterRecoveryCheck(
            cluster, runnable.workload(), clients.workloadOptions(runnable.test().seed()));
    return perform(result -> checkAfterHistory(result, check, recovery));
  }

  private RunResult checkAfterHistory(
      RunResult ended, FinalCheck check, ClusterRecoveryCheck recovery) {
    var requests = new FinalRequestCheck(cluster, time, plan, () -> stopRequested);
    RunResult result =
        check.includesRequestCheck() ? requests.checkRequests(ended, remainingLoad) : ended;
    boolean mustSettle =
        check == FinalCheck.REQUESTS_AND_SETTLING
            && !result.stopped()
            && cluster.sighting().isEmpty();
    boolean mustBeLive = check == FinalCheck.LIVENESS && !result.stopped();
    Optional<String> settlingFailure =
        mustSettle ? recovery.checkSettling(result) : Optional.empty();
    Optional<String> livenessFailure =
        mustBeLive ? recovery.checkLiveness(result) : Optional.empty();
    return result.withInnerFindings(
        ClusterRecoveryCheck.findings(cluster.sighting(), settlingFailure, livenessFailure));
  }

  private RunResult perform(UnaryOperator<RunResult> finalCheck) {
    try (processes;
        replicas) {
      steps.perform(listSteps());
      return finalCheck.apply(endHistory());
    } catch (RunAbortedException e) {
      throw e;
    } catch (RuntimeException | Error e) {
      nemesis.healNow().forEach(unhealed -> e.addSuppressed(new IllegalStateException(unhealed)));
      throw e;
    } finally {
      ballast.ifPresent(BallastLoad::close);
    }
  }

  /** The unused rest of the load generator. */
  Generator remainingLoad() {
    return remainingLoad;
  }

  /** Whether the ballast (background load) has read a wrong value so far. */
  public boolean hasBallastViolation() {
    return ballast.filter(BallastLoad::hasViolation).isPresent();
  }

  /** The faults so far, even if the run has thrown. Call it on the loop's thread. */
  public List<FaultRecord> faults() {
    List<FaultRecord> records =
        plan.operations().script().isPresent()
            ? nemesis.records()
            : recorder.observer().withObservations(nemesis.records());
    return records.stream().map(recorder.observer().failovers()::withFailover).toList();
  }

  /** Nanoseconds since the run began. */
  public long nanos() {
    return recorder.nanosSinceStart();
  }

  /**
   * Ends the load and the final check soon; the run then heals all faults and makes the final reads
   * with shorter time limits. May be called by any thread.
   */
  public void stop() {
    stopRequested = true;
  }

  private void afterTask() {
    recorder.throwIfFailed();
    finalReads.ifPresent(FinalReadRunner::advance);
  }

  private List<Step> listSteps() {
    BooleanSupplier isCutShort = () -> stopRequested || finalReads.orElseThrow().hasMissingReads();
    BooleanSupplier isReadBackDone = () -> ballast.map(BallastLoad::isReadBackDone).orElse(true);
    Runnable settle = () -> replicas.startSettling(workloadFinalReads);
    Runnable compare = () -> replicas.startComparing(ballast.stream().flatMap(BallastLoad::keys));
    return List.of(
        new Step(Phase.LOAD, this::startLoad, () -> stopRequested || isLoadOver()),
        new Step(Phase.DRAIN, this::stopLoad, this::isDrained),
        new Step(Phase.HEAL, this::heal, () -> !nemesisProcess.isBusy()),
        new Step(Phase.HEAL, settle, replicas::isDone).unless(() -> stopRequested),
        new Step(Phase.FINAL_READS, this::beginFinalReads, () -> finalReads.orElseThrow().isDone()),
        new Step(Phase.FINAL_READS, this::readBallastBack, isReadBackDone).unless(isCutShort),
        new Step(Phase.FINAL_READS, compare, replicas::isDone).unless(isCutShort));
  }

  private void startLoad() {
    load.start();
    ballast.ifPresent(it -> dispatcher.startBallast(it, time));
    nemesisProcess.advance();
    servers.sampleResources();
    tick();
  }

  private void stopLoad() {
    remainingLoad = load.remainingLoad();
    var extraFinalReads = load.stop();
    workloadFinalReads = FinalReadRunner.workloadReads(plan, nodes, extraFinalReads);
    nemesisProcess.stop();
    ballast.ifPresent(BallastLoad::stop);
  }

  private boolean isDrained() {
    return ballast.map(BallastLoad::isIdle).orElse(true)
        && processes.pendingCount() == 0
        && !nemesisProcess.isBusy();
  }

  private void heal() {
    cluster.clearUp(); // A simulation stops the background disturbances of its network.
    nemesisProcess.heal();
  }

  private boolean isLoadOver() {
    boolean scripted = plan.operations().script().isPresent() || plan.faults().script().isPresent();
    boolean faultsPending = scripted && !nemesisProcess.hasFinished();
    return loadLength.isLoadOver()
        || (load.isExhausted() && processes.pendingCount() == 0 && !faultsPending);
  }

  private void beginFinalReads() {
    FinalReadRunner reads =
        new FinalReadRunner(
            replicas::markIfSettled, plan, processes, time, recorder, cluster.takeover());
    finalReads = Optional.of(reads);
    reads.start(workloadFinalReads);
  }

  private void readBallastBack() {
    Duration timeout = plan.timeouts().recovery(cluster.takeover());
    ballast.ifPresent(it -> it.startReadBack(finalReads.orElseThrow().answeringNodes(), timeout));
  }

  /** Closes the clients, so that the later checks find an idle store. */
  private RunResult endHistory() {
    RunResult result = collectResult();
    ballast.ifPresent(BallastLoad::close);
    replicas.close();
    processes.close();
    return result;
  }

  /** Runs every 100 ms, so that a phase ends even if no other task wakes the loop. */
  private void tick() {
    if (steps.phase() == Phase.DONE) {
      return;
    }
    if (stopRequested) {
      finalReads.ifPresent(reads -> reads.finishWithin(STOPPED_READS_LIMIT_NANOS));
    }
    if (ticks.countTickAndCheckNewSecond(recorder.nanosSinceStart())) {
      ticks.beginSecond(recorder.completedOpCount());
      reportStatus();
      leaders.poll();
      servers.recordClockOffsets();
      servers.sampleResources();
    } else {
      leaders.pollIfDue();
    }
    time.after(ticks.planNextTick(recorder.nanosSinceStart()), this::tick);
  }

  private void reportStatus() {
    listener.accept(
        new RunStatus(
            steps.phase(),
            recorder.nanosSinceStart(),
            recorder.counts(),
            ticks.completedInLastSecond(),
            nemesis.unhealedLabels(),
            leaders.currentLeader()));
  }

  private RunResult collectResult() {
    FinalReadRunner reads = finalReads.orElseThrow();
    List<String> queriedNodes = nodes.stream().filter(reads.queriedNodes()::contains).toList();
    Coverage.ReadBack readBack = recorder.changedObjects().count(queriedNodes);
    Coverage coverage =
        Coverage.of(
            nodes,
            recorder.successesByNode(),
            leaders.changeCount(),
            readBack,
            backgroundResults());
    return new RunResult(
        recorder.operationStats(coverage),
        plan.faults(),
        faults(),
        servers.result(ticks.overloadEvidence(cluster), leaders.reportsLeaders()),
        steps.spans(),
        new RunResult.Recovery(
            reads.result(cluster.nodes(), nodes),
            /* persistentErrors= */ Map.of(),
            reads.limitNanos(),
            plan.timeouts().requiresRecovery(),
            cluster.isExtinct(),
            loadLength.hasEndedStuck(),
            leaders.lastChange()),
        stopRequested,
        /* innerFindings= */ List.of());
  }

  /** Empty for a run whose faults could take none of them. */
  private ErrorPathTable errorPaths() {
    List<ErrorPath> tried =
        faults().stream()
            .filter(fault -> fault.effective() && fault.observed())
            .flatMap(fault -> fault.errorPaths().stream())
            .toList();
    boolean hasCallFaults =
        plan.faults().kinds().stream().anyMatch(kind -> kind.family() == Fault.Family.CRASH);
    return hasCallFaults
        ? ErrorPathTable.of(
            SystemCalls.errorPathsOf(cluster.nodes()).values().stream().flatMap(List::stream),
            tried)
        : ErrorPathTable.EMPTY;
  }

  private BackgroundResults backgroundResults() {
    return new BackgroundResults(
        ballast.map(BallastLoad::summary).orElse(BackgroundResults.Ballast.NONE),
        recorder.observer().events().maintenanceCounts(),
        SystemCalls.Kinds.sharedBy(cluster.nodes()),
        errorPaths(),
        dispatcher.situations(),
        replicas.result(),
        Stream.concat(ballast.stream().flatMap(BallastLoad::verdicts), replicas.verdict().stream())
            .toList());
  }
}
