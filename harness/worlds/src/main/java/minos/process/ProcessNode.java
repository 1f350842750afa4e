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
  private static final Duration SIGNAL_LIMIT = Duration.ofSeconds(2);

  /**
   * The maximum number of restarts; a program that ends more often is broken, and would only fill
   * its log.
   */
  private static final int RESTARTS_MAX = 100;

  private final String name;
  private final RunningProgram.Launcher launcher;
  private final ProgramOutput outputFiles;
  private final OutputArrivalRecorder output;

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
  private volatile boolean lost;

  ProcessNode(
      String name,
      RunningProgram.Launcher launcher,
      ProgramOutput outputFiles,
      OutputArrivalRecorder output) {
    this.output = output;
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
    if (lost) {
      throw new FaultNotInjected(name + " was killed for good");
    }
    if (state() != State.GONE) {
      return;
    }
    rememberCrash();
    try {
      if (!begin().ready().get(launcher.startLimit(name).toMillis(), TimeUnit.MILLISECONDS)) {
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
  synchronized RunningProgram begin() throws FaultNotInjected {
    try {
      diagnostics.beforeStart();
      RunningProgram begun = launcher.launch(name, violations);
      current = begun;

      shouldRun = true;
      return begun;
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
    String said = violations.inWords().map(it -> "; it " + it).orElse("");
    if (current == null) {
      return name + " was never started" + said;
    }
    return state().isGone()
        ? "%s was not ready before it %s%s".formatted(name, lastWords(), said)
        : "%s is not ready %s: %s%s; it %s"
            .formatted(name, when, current.waitsFor(), said, lastWords());
  }

  @Override
  public synchronized void kill() throws FaultNotInjected {
    rememberCrash(); // or the kill would hide it

    end();
    requireSilent();
  }

  private synchronized void requireSilent() throws FaultNotInjected {
    if (current != null) {
      current.requireSilent();
    }
  }

  @Override
  public synchronized boolean isKnownToServe() {
    return current == null || current.isKnownToServe();
  }

  private synchronized void end() throws FaultNotInjected {
    shouldRun = false;
    if (current != null) {
      current.program().kill();
      current.end();
    }
  }

  @Override
  public synchronized void killForGood() throws FaultNotInjected {
    lost = true;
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
      stopping.end();
      stopping.requireSilent();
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

  private synchronized void signal(String signal, State then) throws FaultNotInjected {
    if (current == null || state().isGone()) {
      throw new FaultNotInjected(name + " is not running");
    }
    current.program().signal(signal);
    // A signal is given at once, and heeded a little later.
    if (!Polling.until(SIGNAL_LIMIT, () -> state() == then)) {
      throw new FaultNotInjected(name + " is " + state() + " after SIG" + signal);
    }
  }

  @Override
  public synchronized State state() {
    State now = current == null ? State.GONE : current.program().state();
    boolean hasFinished = mayFinish && current != null && current.program().hasSucceeded();
    return now == State.GONE && (lost || hasFinished) ? State.LOST : now;
  }

  @Override
  public void keepDown(boolean down) {
    lost = down;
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
    output.follow(name, listener);
  }

  @Override
  public synchronized String lastWords() {
    return current == null ? "" : diagnostics.lastWords(current.program());
  }

  /** Restarts the program if it has exited and should be restarted; its exit is still reported. */
  synchronized void restartIfDied() {
    if (!isDead() || isGoneForGood() || crashes >= RESTARTS_MAX) {
      return;
    }
    rememberCrash();
    try {
      RunningProgram unused = begin();
    } catch (FaultNotInjected e) {
      violations.add("could not be restarted: " + e.getMessage());
    }
  }

  /** Records why the program ended by itself, before it is started again. */
  private synchronized void rememberCrash() {
    if (isDead() && wasEndedBySupervisor()) {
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
    return isDead() && !launcher.restarts(name) && !wasEndedBySupervisor();
  }

  private boolean wasEndedBySupervisor() {
    return supervised.filter(SupervisedServer::hasCausedExit).isPresent();
  }

  private boolean hasFailed() {
    return isDead()
        && !wasEndedBySupervisor()
        && expectedExit.filter(it -> it.matcher(lastWords()).find()).isEmpty();
  }

  private boolean isDead() {
    return shouldRun && !mayEnd && state() == State.GONE;
  }

  /**
   * Describes protocol violations of the program, and its exit if no fault explains that, in one
   * line.
   */
  synchronized Optional<String> diagnosis() {
    Optional<String> violation = violations.inWords();
    boolean died = hasFailed();
    if (crashes > 0) {
      return violation.map(it -> name + " " + it); // it has the last output already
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
    if (current != null && !state().isGone() && outputFiles.areTooLong(name)) {
      violations.add("wrote too much to its standard output and error, and was killed for it");
      current.program().destroy();
    }
  }

  /** Kills the program, even if it is paused. */
  void close() {
    try {
      end();
    } catch (FaultNotInjected e) {
      violations.add("could not be killed: " + e.getMessage());
    }
  }
}
