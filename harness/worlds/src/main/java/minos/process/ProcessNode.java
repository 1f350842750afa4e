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
import minos.host.ServerNode;
import minos.host.clock.VdsoClock;
import minos.host.syscall.SupervisedServer;
import minos.log.MinosLog;
import minos.time.Polling;
import org.jspecify.annotations.Nullable;

/** A node that runs a program of the user, and can restart it. */
final class ProcessNode implements ServerNode {
  private static final MinosLog LOG = MinosLog.of(ProcessNode.class);
  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The maximum number of restarts; a program that ends more often is broken, and would only fill
   * its log.
   */
  private static final int RESTARTS_MAX = 100;

  private final String name;
  private final RunningProgram.Launcher launcher;
  private final ProgramOutput outputFiles;
  private final OutputArrivalRecorder arrivals;

  /** The protocol violations of all programs that this node has run. */
  private final ProtocolViolations violations = new ProtocolViolations();

  private final ProcessDiagnostics diagnostics;
  private final VdsoClock clock;
  private final Optional<SupervisedServer> supervised;

  private @Nullable RunningProgram current;

  private boolean shouldRun;
  private boolean mayEnd;
  private boolean mayFinish;
  private int crashes;

  private Optional<Pattern> expectedExit = Optional.empty();
  private volatile boolean staysDown;

  ProcessNode(
      String name,
      RunningProgram.Launcher launcher,
      ProgramOutput outputFiles,
      OutputArrivalRecorder arrivals) {
    this.arrivals = arrivals;
    this.name = name;
    this.launcher = launcher;
    this.diagnostics = new ProcessDiagnostics(name, outputFiles);
    this.outputFiles = outputFiles;
    this.clock = new VdsoClock(name, this::recentProcesses);
    this.supervised = launcher.supervisor(name).map(it -> new SupervisedServer(this, it));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void start() throws FaultNotInjected {
    if (staysDown) {
      throw new FaultNotInjected(name + " was killed for good");
    }
    if (state() != State.GONE) {
      return;
    }
    rememberCrash();
    try {
      if (!launch().ready().get(launcher.startLimit(name).toMillis(), TimeUnit.MILLISECONDS)) {
        throw new FaultNotInjected(name + " ended before it was ready: it " + lastWords());
      }
    } catch (TimeoutException e) {
      throw new FaultNotInjected(
          whyNotReady(launcher.startLimit(name).toSeconds() + " s after the start"), e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultNotInjected("interrupted", e);
    }
  }

  /** Starts the program without waiting until it is ready. */
  synchronized RunningProgram launch() throws FaultNotInjected {
    try {
      diagnostics.beforeStart();
      RunningProgram launched = launcher.launch(name, violations);
      current = launched;

      shouldRun = true;
      return launched;
    } catch (IOException e) {
      throw new FaultNotInjected(name + " cannot be started: " + e.getMessage(), e);
    }
  }

  synchronized boolean isReady() {
    return current != null && current.ready().getNow(false);
  }

  /** Whether the program is ready or has ended, so that there is nothing to wait for. */
  boolean isReadyOrGone() {
    return isReady() || state().isGone();
  }

  /** Why the program is not ready, as far as is known. */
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
    rememberCrash(); // or the kill would hide it

    killProgram();
    requireSilent();
  }

  private synchronized void requireSilent() throws FaultNotInjected {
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
      current.program().kill();
      current.releaseResources();
    }
  }

  @Override
  public synchronized void killForGood() throws FaultNotInjected {
    staysDown = true;
    kill();
  }

  /** Stops the program; does not block other threads meanwhile, since that may take seconds. */
  @Override
  public void stop() throws FaultNotInjected {
    RunningProgram stopping;
    synchronized (this) {
      if (state() == State.PAUSED) {
        resume(); // or it would never handle the signal
      }
      rememberCrash();
      shouldRun = false;
      stopping = current;
    }
    if (stopping != null) {
      try {
        stopping.program().stop();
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
    requireSilent();
  }

  @Override
  public synchronized void resume() throws FaultNotInjected {
    if (current != null && current.program().mayBeStopped()) {
      signal("CONT", State.RUNNING);
    }
  }

  private synchronized void signal(String signal, State expectedState) throws FaultNotInjected {
    if (current == null || state().isGone()) {
      throw new FaultNotInjected(name + " is not running");
    }
    current.program().signal(signal);
    // A signal is sent at once, but takes effect a little later.
    if (!Polling.until(SIGNAL_TIMEOUT, () -> state() == expectedState)) {
      throw new FaultNotInjected(name + " is " + state() + " after SIG" + signal);
    }
  }

  @Override
  public synchronized State state() {
    State now = current == null ? State.GONE : current.program().state();
    boolean hasFinished = mayFinish && current != null && current.program().hasSucceeded();
    return now == State.GONE && (staysDown || hasFinished) ? State.LOST : now;
  }

  @Override
  public void keepDown(boolean down) {
    staysDown = down;
  }

  @Override
  public synchronized void allowToFinish() {
    mayFinish = true;
  }

  @Override
  public synchronized void expectExits(Pattern pattern) {
    expectedExit = Optional.of(pattern);
  }

  /** The ids of the program's processes; empty if it has ended. */
  synchronized List<Long> processes() {
    return current == null ? List.of() : current.program().processes();
  }

  private synchronized List<Long> recentProcesses() {
    return current == null ? List.of() : current.program().recentProcesses();
  }

  @Override
  public synchronized void mayEnd(boolean may) {
    mayEnd = may;
  }

  @Override
  public VdsoClock clock() {
    return clock;
  }

  @Override
  public StoredFiles files() throws FaultNotInjected {
    return launcher.files(name);
  }

  @Override
  public Optional<SystemCalls> systemCalls() {
    return supervised.map(SupervisedServer::calls);
  }

  @Override
  public SupervisedServer saboteur() throws FaultNotInjected {
    return supervised.orElseThrow(
        () -> new FaultNotInjected("nothing watches the disk of " + name));
  }

  @Override
  public boolean preparePowerLoss() throws FaultNotInjected {
    saboteur().pauseAndStall();
    return true;
  }

  @Override
  public void losePower() throws FaultNotInjected {
    saboteur().losePower(false);
  }

  @Override
  public void losePowerTearing() throws FaultNotInjected {
    saboteur().losePower(true);
  }

  @Override
  public Optional<DiskUse> diskUse() throws FaultNotInjected {
    return supervised.isEmpty() ? Optional.empty() : Optional.of(saboteur().diskUse());
  }

  @Override
  public synchronized String program() {
    return current == null ? "" : current.program().commandLine();
  }

  @Override
  public void followOutput(Consumer<String> listener) {
    arrivals.follow(name, listener);
  }

  @Override
  public synchronized String lastWords() {
    return current == null ? "" : diagnostics.statusAndLastOutput(current.program());
  }

  /** Restarts the program if it has exited and should be restarted; its exit is still reported. */
  synchronized void restartIfDied() {
    if (!hasDiedUnexpectedly() || isGoneForGood() || crashes >= RESTARTS_MAX) {
      return;
    }
    rememberCrash();
    try {
      RunningProgram unused = launch();
    } catch (FaultNotInjected e) {
      violations.add("could not be restarted: " + e.getMessage());
    }
  }

  /** Records why the program ended by itself, before it is started again. */
  private synchronized void rememberCrash() {
    if (hasDiedUnexpectedly() && wasEndedBySupervisor()) {
      LOG.warn("{} got EINTR in a call that waited for Minos, and {}", name, lastWords());
    } else if (current != null && hasFailed()) {
      diagnostics.addCrash(current.program());
      if (crashes++ == 0) {
        violations.add(lastWords() + "; it was restarted");
      }
    }
  }

  /** Whether it has ended without an injected fault, and will not be restarted. */
  synchronized boolean isGoneForGood() {
    return hasDiedUnexpectedly() && !launcher.restarts(name) && !wasEndedBySupervisor();
  }

  private boolean wasEndedBySupervisor() {
    return supervised.filter(SupervisedServer::hasCausedExit).isPresent();
  }

  private boolean hasFailed() {
    return hasDiedUnexpectedly()
        && !wasEndedBySupervisor()
        && expectedExit.filter(it -> it.matcher(lastWords()).find()).isEmpty();
  }

  private boolean hasDiedUnexpectedly() {
    return shouldRun && !mayEnd && state() == State.GONE;
  }

  /**
   * Describes protocol violations of the program, and its exit if no fault explains that, in one
   * line.
   */
  synchronized Optional<String> diagnosis() {
    Optional<String> violation = violations.describe();
    boolean died = hasFailed();
    if (crashes > 0) {
      return violation.map(it -> name + " " + it); // the violation already contains the last output
    }
    return violation.isPresent() || died
        ? Optional.of(name + " " + violation.map(it -> it + "; it ").orElse("") + lastWords())
        : Optional.empty();
  }

  synchronized List<ServerExit> exits() {
    if (current != null && hasFailed()) {
      diagnostics.addCrash(current.program());
    }
    return diagnosis().map(diagnostics::exits).orElse(List.of());
  }

  @Override
  public synchronized String dumpStacks() throws FaultNotInjected {
    shouldRun = false;
    return current == null ? "" : diagnostics.dumpStacks(current.program());
  }

  /** Kills the program if its output would fill the disk. */
  synchronized void endIfOutputTooLong() {
    if (current != null && !state().isGone() && outputFiles.exceedsSizeLimit(name)) {
      violations.add("wrote too much to its standard output and error, and was killed for it");
      current.program().destroy();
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
