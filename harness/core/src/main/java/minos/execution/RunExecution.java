package minos.execution;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.Verdict;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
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
import minos.run.BallastLimits;
import minos.run.StoreMemory;
import minos.run.Test;
import minos.run.ballast.BallastProbe;
import minos.run.loop.RunAbortedException;
import minos.time.Time;
import minos.time.WallClock;

/**
 * Executes one test: creates its folder, runs it and checks the history. Whatever fails, the
 * cluster is removed, and the history is kept and checked as far as it goes.
 */
public final class RunExecution {

  private static final MinosLog LOG = MinosLog.of(RunExecution.class);

  private final RunRequest request;
  private final RunListener listener;
  private final LoadPhase load;
  private final CheckPhase check;
  private final SecretMasker secrets;
  private final StoreMemory memory;
  private volatile Optional<Cluster> running = Optional.empty();
  private volatile Optional<Time> loop = Optional.empty();

  private volatile boolean cutOff;

  public RunExecution(RunRequest request, RunListener listener) {
    this(request, listener, new StoreMemory());
  }

  /**
   * Creates one of several runs that share a memory. A simulated run ignores it, since it must
   * depend on its seed alone.
   */
  public RunExecution(RunRequest request, RunListener listener, StoreMemory shared) {
    this.memory = request.test().isSimulated() ? new StoreMemory() : shared;
    this.request = request;
    this.listener = listener;
    this.load = new LoadPhase(request, listener, memory);
    this.check = new CheckPhase(request, listener);
    this.secrets = new SecretMasker(request.system().secrets());
  }

  /**
   * Runs the test until its verdict, on the calling thread.
   *
   * @throws ClusterFailed if the cluster did not start; {@code verdict.json} says so, too
   * @throws FileAccessException if the folder cannot be written
   */
  public FinishedRun execute() throws FileAccessException, ClusterFailed {
    Test test = request.test();
    Instant started = WallClock.now();
    RunFolder folder = RunFolder.create(request.results(), test.name(), started);
    RunInfo info =
        new RunInfo(
            test,
            request.failFast(),
            request.limits(),
            started,
            SoftwareVersions.current(),
            Map.of(),
            Optional.empty());
    info.writeTo(folder);
    try (RunLog log = FileAccessException.writeOrThrow(folder.log(), RunLog::open)) {
      log.note(info.repeatCommand(folder.path().toString()));
      try (HistorySink sink = new HistorySink(folder)) {
        LoadPhase.Result ended = run(folder, info, sink);
        secrets.maskLogs(folder.nodes());
        FinishedRun finished = check.checkAndStore(folder, ended);
        // After a failure the suite is red anyway, and later runs should look elsewhere.
        memory.addTested(finished.faults(), running.orElseThrow().takeover().toNanos());
        memory.addFatalCalls(finished.faults());
        if (finished.outcome().findings().isEmpty() && Files.exists(folder.data())) {
          Folders.deleteTemporary(folder.data());
        }
        return finished;
      }
    } catch (ClusterFailed e) {
      secrets.maskLogs(folder.nodes());
      String why = secrets.mask(String.valueOf(e.getMessage()));
      Verdict verdict =
          Verdict.unknown(RunCheck.RUN.label(), "The cluster did not start: " + why + ".");
      folder.write("verdict.json", VerdictJson.of(verdict, 0));
      throw new ClusterFailed(e.isLogged() ? why + "; details are in " + folder.log() : why, e);
    } finally {
      secrets.maskLogs(folder.log());
    }
  }

  /**
   * Ends the load soon, or as soon as it begins; the history so far is checked. During the check,
   * ends the check. Thread-safe.
   */
  public void stop() {
    load.stop();
    check.stop();
  }

  /**
   * Ends the run at once, whatever it does, because nobody needs its result. {@link #execute}
   * returns an unknown verdict or throws. Thread-safe; only for runs in real time.
   */
  public void cutOff() {
    if (!cutOff) {
      cutOff = true;
      loop.ifPresent(this::end);
      check.cancel();
    }
  }

  public boolean isCutOff() {
    return cutOff;
  }

  /**
   * Ends the run by an exception on its event loop; heals only faults that outlive Minos, since
   * only these can leave changes behind.
   */
  private void end(Time time) {
    boolean heals = request.test().deployment().world().outlivesMinos();
    Time.Timer unused =
        time.after(
            0,
            () -> {
              throw heals
                  ? new IllegalStateException("the run was cut off")
                  : new RunAbortedException();
            });
  }

  /** Removes the cluster immediately, because the program is about to end. Thread-safe. */
  public void removeCluster() {
    running.ifPresent(Cluster::close);
  }

  private LoadPhase.Result run(RunFolder folder, RunInfo info, HistorySink sink)
      throws ClusterFailed, FileAccessException {
    Time time = request.run().newTime();
    loop = Optional.of(time);
    if (cutOff) {
      end(time);
    }
    try (ActiveFaultJournal journal = journal(folder);
        ProbedCluster probed = probed(folder, time)) {
      Cluster cluster = probed.cluster();
      memory.shareCallHits(cluster.nodes());
      RunInfo full =
          info.withCluster(secrets.mask(cluster.description()))
              .ofStore(request.system().storeName());
      full.writeTo(folder);
      LoadPhase.Result ended = load.run(cluster, probed.ballast(), time, full, sink, journal);
      if (request.keepsCluster()) {
        cluster.howToReach().forEach(listener::notice);
      }
      cluster.remarks().forEach(listener::notice);
      cluster.removeOwnData().ifPresent(listener::notice);
      // If the history could not be written, the disk is full for all other files, too.
      sink.verify();
      ended.info().writeTo(folder);
      collectLogs(cluster, folder);
      if (!request.keepsCluster() && !request.system().isAttached() && !cutOff) {
        ended = ended.with(examine(cluster, folder, ended.outcome()));
      }
      listener.phase(
          request.keepsCluster() || request.system().isAttached()
              ? "leaving the cluster running"
              : "removing the cluster");
      return ended;
    }
  }

  /** A running cluster, with the ballast that it takes. */
  private record ProbedCluster(Cluster cluster, BallastLimits ballast) implements AutoCloseable {
    @Override
    public void close() {
      cluster.close();
    }
  }

  /**
   * A store must not fail the run over a value that it was never built for, so it may start anew.
   */
  private ProbedCluster probed(RunFolder folder, Time time) throws ClusterFailed {
    Cluster first = started(folder, time);
    BallastProbe.Result found;
    try {
      load.requireFaults(first.lacks());
      found = load.probe(first, time);
    } catch (ClusterFailed | RuntimeException e) {
      first.close();
      throw e;
    }
    if (!found.mayHaveHarmed() || request.keepsCluster() || request.system().isAttached()) {
      return new ProbedCluster(first, found.limits());
    }
    LOG.info("starting the cluster again: {}", found.limits().reason().orElse(""));
    first.close();
    return new ProbedCluster(started(folder, time), found.limits());
  }

  private Cluster started(RunFolder folder, Time time) throws ClusterFailed {
    Test test = request.test();
    cleanUpKilledRuns(test.deployment().world());
    int nodes = test.deployment().nodes();
    String starting =
        "%s %d %s of %s"
            .formatted(
                request.system().isAttached() ? "connecting to" : "starting",
                nodes,
                nodes == 1 ? "node" : "nodes",
                request.system().storeName());
    if (test.isSimulated()) {
      listener.phase(starting);
    } else {
      listener.at(starting, "");
    }
    SystemUnderTest.Setup setup =
        request
            .run()
            .setup(name(folder), request.keepsCluster(), request.checksInvariants())
            .leavingLogsIn(folder.nodes())
            .telling(listener);
    Cluster cluster = request.system().start(setup, time);
    running = Optional.of(cluster);
    return cluster;
  }

  /** Starts a fault journal if faults outlive a killed process. */
  private ActiveFaultJournal journal(RunFolder folder) throws FileAccessException {
    return request.test().deployment().world().keepsJournal()
        ? ActiveFaultJournalFile.begin(folder, name(folder), request.keepsCluster())
        : ActiveFaultJournal.NONE;
  }

  private String name(RunFolder folder) {
    return request.test().name() + "-" + folder.path().getFileName();
  }

  /** Heals and removes what killed runs left, or warns about what remains. */
  private void cleanUpKilledRuns(World world) {
    if (world.hasVirtualTime()) {
      return;
    }
    try {
      (world.keepsJournal() ? KilledRuns.find(request.results()) : new KilledRuns(List.of()))
          .cleanUp(broken -> request.system().removeLeftovers(world, broken))
          .forEach(this::warn);
    } catch (ClusterFailed | FileAccessException e) {
      warn(String.valueOf(e.getMessage()));
    }
  }

  private void collectLogs(Cluster cluster, RunFolder folder) {
    try {
      Files.createDirectories(folder.nodes());
      cluster.collectLogs(folder.nodes());
    } catch (IOException | RuntimeException e) {
      warn("could not collect the nodes' logs: " + e.getMessage());
    }
  }

  /**
   * The data is copied in any case: only the checks after the removal of the cluster tell whether
   * it is needed.
   */
  private Outcome examine(Cluster cluster, RunFolder folder, Outcome outcome)
      throws FileAccessException {
    PostMortem postMortem = new PostMortem(folder, secrets);
    Outcome withStacks = postMortem.withStacks(outcome, cluster);
    try {
      postMortem.keepData(cluster);
    } catch (IOException | RuntimeException e) {
      LOG.warn("could not keep the nodes' data: {}", e.toString());
    }
    return withStacks;
  }

  private void warn(String line) {
    LOG.warn("{}", line);
    listener.warning(line);
  }
}
