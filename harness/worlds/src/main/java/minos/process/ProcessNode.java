package minos.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node.State;
import minos.cluster.ServerExit;
import minos.cluster.StoredFiles;
import minos.cluster.SystemCalls;
import minos.cluster.capability.HasClock;
import minos.cluster.capability.HasFiles;
import minos.cluster.capability.HasPowerSupply;
import minos.cluster.capability.HasRealProcess;
import minos.cluster.capability.HasSaboteur;
import minos.cluster.capability.HasSystemCalls;
import minos.host.ServerNode;
import minos.host.clock.VdsoClock;
import minos.host.syscall.ProcessSupervisor;
import minos.host.syscall.SupervisedServer;
import minos.log.MinosLog;
import minos.time.Polling;
import org.jspecify.annotations.Nullable;

/** A node that runs a program of the user, and can restart it. */
final class ProcessNode
    implements ServerNode,
        HasClock,
        HasSaboteur,
        HasSystemCalls,
        HasFiles,
        HasPowerSupply,
        HasRealProcess {
  private static final MinosLog LOG = MinosLog.of(ProcessNode.class);
  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(2);

  /** A program that keeps exiting is broken; more restarts would only fill its log. */
  private static final int RESTARTS_MAX = 100;

  private final String name;
  private final ClusterPrograms cluster;
  private final ProgramOutput outputFiles;
  private final OutputArrivalRecorder outputArrivals;

  /** The node's protocol violations, across restarts. */
  private final ProtocolViolations violations = new ProtocolViolations();

  private final ProcessDiagnostics diagnostics;
  private final VdsoClock clock;

  /** Present if system calls are intercepted. */
  private volatile Optional<SupervisedServer> supervisedServer = Optional.empty();

  private @Nullable RunningProgram current;
  private boolean shouldRun;
  private boolean mayBeKilledByFault;
  private boolean mayExitCleanly;
  private int crashCount;

  private Optional<Pattern> expectedExitPattern = Optional.empty();
  private volatile boolean staysDown;
  private volatile List<String> startGroup = List.of();
  private volatile Runnable launchListener = () -> {};

  ProcessNode(
      String name,
      ClusterPrograms cluster,
      ProgramOutput outputFiles,
      OutputArrivalRecorder outputArrivals) {
    this.outputArrivals = outputArrivals;
    this.name = name;
    this.cluster = cluster;
    this.diagnostics = new ProcessDiagnostics(name, outputFiles);
    this.outputFiles = outputFiles;
    this.clock = new VdsoClock(name, this::localPids);
  }

  void superviseWith(ProcessSupervisor supervisor) {
    supervisedServer = Optional.of(new SupervisedServer(this, supervisor));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void start() throws FaultNotInjected {
    beginStart().await();
  }

  /** Synchronized, so that {@link #restartIfDied} cannot launch a second program meanwhile. */
  @Override
  public synchronized Restart beginStart() throws FaultNotInjected {
    if (staysDown) {
      throw new FaultNotInjected(name + " was killed for good");
    }
    if (state() != State.GONE) {
      return () -> {};
    }
    recordAnyCrash();
    RunningProgram program = launch();
    Duration timeout = cluster.startTimeoutOf(name);
    return () -> awaitReady(program, timeout);
  }

  private void awaitReady(RunningProgram program, Duration timeout) throws FaultNotInjected {
    try {
      if (!program.ready().get(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new FaultNotInjected(
            name + " ended before it was ready: it " + statusAndLastOutputOf(program));
      }
    } catch (TimeoutException e) {
      throw new FaultNotInjected(whyNotReady(timeout.toSeconds() + " s after the start"), e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultNotInjected("interrupted", e);
    }
  }

  @Override
  public List<String> startGroup() {
    return startGroup;
  }

  void setStartGroup(List<String> names) {
    startGroup = List.copyOf(names);
  }

  /** Starts the program without waiting until it is ready. */
  synchronized RunningProgram launch() throws FaultNotInjected {
    try {
      ProgramOutput.Position outputStart = outputFiles.endPosition(name);
      RunningProgram launched = cluster.launch(name, violations);
      diagnostics.recordStart(launched.processTree(), outputStart);
      current = launched;
      shouldRun = true;
      launchListener.run();
      return launched;
    } catch (IOException e) {
      throw new FaultNotInjected(name + " cannot be started: " + e.getMessage(), e);
    }
  }

  @Override
  public void onLaunch(Runnable listener) {
    launchListener = listener;
  }

  synchronized boolean isReady() {
    return current != null && current.ready().getNow(false);
  }

  /** Whether the program is ready or has ended, so that there is nothing to wait for. */
  boolean isReadyOrGone() {
    return isReady() || state().isGone();
  }

  /** Why the program is not ready; {@code when} is a phrase like "5 s after the start". */
  synchronized String whyNotReady(String when) {
    String violationText = violations.describe().map(it -> "; it " + it).orElse("");
    if (current == null) {
      return name + " was never started" + violationText;
    }
    return state().isGone()
        ? "%s was not ready before it %s%s".formatted(name, lastWords(), violationText)
        : "%s is not ready %s: %s%s; it %s"
            .formatted(name, when, current.notReadyReason(), violationText, lastWords());
  }

  @Override
  public synchronized void kill() throws FaultNotInjected {
    recordAnyCrash(); // the kill would hide an earlier crash
    killProgram();
    requireNotServing();
  }

  private synchronized void requireNotServing() throws FaultNotInjected {
    if (current != null) {
      current.requireNotServing();
    }
  }

  @Override
  public synchronized boolean isKnownToServe() {
    return current == null || current.isKnownToServe();
  }

  private synchronized void killProgram() throws FaultNotInjected {
    shouldRun = false;
    if (current != null) {
      current.processTree().kill();
      current.releaseResources();
    }
  }

  @Override
  public synchronized void killForGood() throws FaultNotInjected {
    staysDown = true;
    kill();
  }

  /** Stops the program. Waits outside the lock, since stopping may take seconds. */
  @Override
  public void stop() throws FaultNotInjected {
    RunningProgram stopping;
    synchronized (this) {
      if (state() == State.PAUSED) {
        resume(); // a paused process cannot handle SIGTERM
      }
      recordAnyCrash();
      shouldRun = false;
      stopping = current;
    }
    if (stopping != null) {
      try {
        stopping.processTree().stop();
      } catch (FaultNotInjected e) {
        throw new FaultNotInjected(name + ": " + e.getMessage(), e);
      }
      stopping.releaseResources();
      stopping.requireNotServing();
    }
  }

  @Override
  public void pause() throws FaultNotInjected {
    signal("STOP", State.PAUSED);
    requireNotServing();
  }

  @Override
  public synchronized void resume() throws FaultNotInjected {
    if (current != null && current.processTree().mayBeStopped()) {
      signal("CONT", State.RUNNING);
    }
  }

  private synchronized void signal(String signal, State expectedState) throws FaultNotInjected {
    if (current == null || state().isGone()) {
      throw new FaultNotInjected(name + " is not running");
    }
    current.processTree().signal(signal);
    // A signal is sent at once, but takes effect a little later.
    if (!Polling.until(SIGNAL_TIMEOUT, () -> state() == expectedState)) {
      throw new FaultNotInjected(name + " is " + state() + " after SIG" + signal);
    }
  }

  @Override
  public synchronized State state() {
    State osState = current == null ? State.GONE : current.processTree().state();
    boolean hasFinished =
        mayExitCleanly && current != null && current.processTree().exitedCleanly();
    boolean isGoneForGood = osState == State.GONE && (staysDown || hasFinished);
    return isGoneForGood ? State.LOST : osState;
  }

  @Override
  public void keepDown(boolean down) {
    staysDown = down;
  }

  @Override
  public synchronized void allowCleanExit() {
    mayExitCleanly = true;
  }

  @Override
  public synchronized void expectExits(Pattern pattern) {
    expectedExitPattern = Optional.of(pattern);
  }

  /** The ids of the program's processes; empty if it has ended. */
  synchronized List<Long> pids() {
    return current == null ? List.of() : current.processTree().pids();
  }

  @Override
  public synchronized List<Long> localPids() {
    return current == null ? List.of() : current.processTree().cachedPids();
  }

  @Override
  public synchronized void mayEnd(boolean isAllowed) {
    recordAnyCrash(); // a fault does not excuse an earlier crash
    mayBeKilledByFault = isAllowed;
  }

  @Override
  public VdsoClock clock() {
    return clock;
  }

  @Override
  public StoredFiles files() throws FaultNotInjected {
    return cluster.files(name);
  }

  @Override
  public Optional<SystemCalls> systemCalls() {
    return supervisedServer.map(SupervisedServer::systemCalls);
  }

  @Override
  public SupervisedServer saboteur() throws FaultNotInjected {
    return supervisedServer.orElseThrow(
        () -> new FaultNotInjected("nothing watches the disk of " + name));
  }

  @Override
  public boolean preparePowerLoss() throws FaultNotInjected {
    saboteur().pauseAndStall();
    return true; // the caller must resume the node
  }

  @Override
  public void losePower() throws FaultNotInjected {
    saboteur().losePower(/* tearsWrites= */ false);
  }

  @Override
  public void losePowerTearing() throws FaultNotInjected {
    saboteur().losePower(/* tearsWrites= */ true);
  }

  @Override
  public Optional<DiskUse> diskUse() throws FaultNotInjected {
    return supervisedServer.isEmpty() ? Optional.empty() : Optional.of(saboteur().diskUse());
  }

  @Override
  public synchronized String program() {
    return current == null ? "" : current.processTree().commandLine();
  }

  @Override
  public void followOutput(Consumer<String> listener) {
    outputArrivals.follow(name, listener);
  }

  @Override
  public synchronized String lastWords() {
    return current == null ? "" : statusAndLastOutputOf(current);
  }

  private synchronized String statusAndLastOutputOf(RunningProgram program) {
    return diagnostics.statusAndLastOutput(program.processTree());
  }

  /** Restarts the program if it has exited and should be restarted; its exit is still reported. */
  synchronized void restartIfDied() {
    if (!hasDiedUnexpectedly() || hasDiedPermanently() || crashCount >= RESTARTS_MAX) {
      return;
    }
    recordAnyCrash();
    try {
      RunningProgram unused = launch();
    } catch (FaultNotInjected e) {
      violations.add("could not be restarted: " + e.getMessage());
    }
  }

  /** Records an unexpected exit, if any, unless Minos caused it by intercepting a system call. */
  private synchronized void recordAnyCrash() {
    if (hasDiedUnexpectedly() && hasExitedOnEintr()) {
      LOG.warn("{} got EINTR in a call that waited for Minos, and {}", name, lastWords());
    } else if (current != null && hasCrashed()) {
      diagnostics.addCrash(current.processTree());
      if (crashCount++ == 0) {
        violations.add(lastWords() + "; Minos started it again");
      }
    }
  }

  /** Whether the program exited without an injected fault, and will not be restarted. */
  synchronized boolean hasDiedPermanently() {
    return hasDiedUnexpectedly() && !cluster.shouldRestart(name) && !hasExitedOnEintr();
  }

  /** Whether the program exited because a system call that Minos intercepted got EINTR. */
  private boolean hasExitedOnEintr() {
    return supervisedServer.filter(SupervisedServer::hasExitedOnEintr).isPresent();
  }

  /** Whether the program died, and no fault, interception or declared exit explains it. */
  private boolean hasCrashed() {
    return hasDiedUnexpectedly()
        && !hasExitedOnEintr()
        && expectedExitPattern.filter(it -> it.matcher(lastWords()).find()).isEmpty();
  }

  private boolean hasDiedUnexpectedly() {
    return shouldRun && !mayBeKilledByFault && state() == State.GONE;
  }

  /** Describes the program's protocol violations and any unexpected exit, in one line. */
  synchronized Optional<String> diagnosis() {
    Optional<String> violation = violations.describe();
    boolean crashed = hasCrashed();
    if (crashCount > 0) {
      return violation.map(it -> name + " " + it); // the violation includes the last output
    }
    return violation.isPresent() || crashed
        ? Optional.of(name + " " + violation.map(it -> it + "; it ").orElse("") + lastWords())
        : Optional.empty();
  }

  synchronized List<ServerExit> exits() {
    if (current != null && hasCrashed()) {
      diagnostics.addCrash(current.processTree());
    }
    return diagnosis().map(diagnostics::exits).orElse(List.of());
  }

  @Override
  public synchronized String dumpStacks() throws FaultNotInjected {
    shouldRun = false;
    return current == null ? "" : diagnostics.dumpStacks(current.processTree());
  }

  /** Kills the program if its output would fill the disk. */
  synchronized void killIfOutputTooLong() {
    if (current != null && !state().isGone() && outputFiles.exceedsSizeLimit(name)) {
      violations.add("wrote too much to its standard output and error, and was killed for it");
      current.processTree().destroy();
    }
  }

  /** Kills the program, even if it is paused. */
  void close() {
    try {
      killProgram();
    } catch (FaultNotInjected e) {
      violations.add("could not be killed: " + e.getMessage());
    }
  }
}
