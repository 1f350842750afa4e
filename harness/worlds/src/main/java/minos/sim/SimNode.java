package minos.sim;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.NodeClock;
import minos.cluster.Resources;
import minos.cluster.Saboteur;
import minos.cluster.Sighting;
import minos.cluster.StoredFiles;
import minos.cluster.capability.HasClock;
import minos.cluster.capability.HasFiles;
import minos.cluster.capability.HasPowerSupply;
import minos.cluster.capability.HasResources;
import minos.cluster.capability.HasSaboteur;
import minos.disk.DiskCrashPoint;
import minos.disk.SabotagedDisk;
import minos.disk.SimulatedDisk;
import minos.sighting.MarkedFiles;
import org.jspecify.annotations.Nullable;

/** A simulated node: a disk, a log, and a process that can be killed and restarted. */
final class SimNode<P extends SimProgram>
    implements Node, HasClock, HasSaboteur, HasFiles, HasResources, HasPowerSupply {
  private final String name;
  private final int nodeIndex;
  private final SimSystem<P> system;
  private final SimSharedState shared;
  private final RandomGenerator random;

  private final SimLogFiles log = new SimLogFiles();
  private final SimMachine machine;

  private @Nullable SimProcess process;
  private @Nullable P program;
  private int incarnation; // the number of starts so far
  private final List<String> crashes = new ArrayList<>();
  private OptionalLong firstCrashNanos = OptionalLong.empty();

  /** Whether an active fault may end the process, and so explains a crash. */
  private boolean mayExit;

  SimNode(
      String name,
      int nodeIndex,
      SimSystem<P> system,
      SimSharedState shared,
      RandomGenerator random) {
    this.name = name;
    this.nodeIndex = nodeIndex;
    this.system = system;
    this.shared = shared;
    this.random = random;

    this.machine =
        new SimMachine(
            shared.time,
            new SimulatedDisk(
                system::roleOf,
                this::crashAt,
                SightedDisk.reportingTo(new MarkedFiles(name, shared.network.sightings))));
  }

  @Override
  public String name() {
    return name;
  }

  SimLogFiles log() {
    return log;
  }

  /** The crashes that no fault explains, each with its time and exception. */
  List<String> crashes() {
    return List.copyOf(crashes);
  }

  /** The time of the first crash that no fault explains. */
  OptionalLong firstCrashNanos() {
    return firstCrashNanos;
  }

  /** The program of the node, if its process is running and not paused; otherwise empty. */
  Optional<P> runningProgram() {
    return state() == State.RUNNING ? Optional.ofNullable(program) : Optional.empty();
  }

  @Override
  public State state() {
    return process == null ? State.GONE : process.state();
  }

  @Override
  public void start() throws FaultNotInjected {
    if (process == null) {
      incarnation++;
      logEvent("starts, life " + incarnation);
      SimProcess newProcess =
          new SimProcess(
              new SimProcess.Identity(name, nodeIndex, incarnation, log, machine),
              shared,
              this::handleCrash,
              this::checkInvariants);
      machine.disk().resetForNewProcess();
      process = newProcess;
      try {
        P newProgram = system.boot(newProcess);
        newProcess.throwIfCrashed();
        newProcess.setProgram(newProgram);
        program = newProgram;
        shared.network.register(newProcess);
      } catch (IOException | RuntimeException | AssertionError e) {
        handleCrash(e);
        throw new FaultNotInjected(name + " crashed at its start: " + e, e);
      }
      newProcess.runAfterFsyncs(this::checkInvariants);
    }
  }

  /**
   * Kills the process. With probability {@link SimSettings#powerLossRate}, unsynced writes are
   * lost.
   */
  @Override
  public void kill() {
    if (process != null) {
      kill(process, shared.drawPowerLoss());
    }
  }

  private void kill(SimProcess killed, boolean losesPower) {
    logEvent(
        losesPower
            ? "killed by a power loss; writes not yet fsynced are lost"
            : "killed; its writes are kept");
    end(killed);
    if (losesPower) {
      machine.disk().losePower(random);
    }
  }

  @Override
  public void losePower() {
    if (process != null) {
      kill(process, /* losesPower= */ true);
    }
  }

  /** Ends the process immediately; keeps all its writes. */
  @Override
  public void stop() {
    if (process != null) {
      logEvent("stopped");
      end(process);
    }
  }

  @Override
  public NodeClock clock() {
    return machine.clock();
  }

  @Override
  public Resources resources() {
    return machine;
  }

  /** Returns the injector of disk faults, which takes text commands. */
  @Override
  public Saboteur saboteur() {
    return command -> {
      SabotagedDisk.Report report = machine.disk().executeFaultCommand(command);
      return new Saboteur.Report(
          report.disk(),
          report.armed(),
          report.slowMillis(),
          report.full(),
          report.slowed(),
          report.failed());
    };
  }

  private void crashAt(DiskCrashPoint point) {
    SimulatedCrashException crash =
        new SimulatedCrashException("stopped at crash point " + point.label());
    if (process != null) {
      process.crash(crash);
    }
    throw crash;
  }

  /**
   * Records the cluster's first invariant violation. The run continues, so that its history can
   * still be checked.
   */
  private void checkInvariants() {
    if (program == null || shared.firstViolation != null) {
      return;
    }
    try {
      system.checkInvariants(program);
    } catch (AssertionError | RuntimeException e) {
      String message =
          e instanceof AssertionError ? String.valueOf(e.getMessage()) : "its check failed: " + e;
      // The message is "invariant: details", or only the details.
      String[] parts = message.split(": ", 2);
      String invariant = parts.length == 2 ? parts[0] : "after a step of " + name;
      String details = parts[parts.length - 1];
      shared.firstViolation = new Sighting(invariant, details, shared.time.nanos());
      logEvent("violated an invariant: " + e.getMessage());
    }
  }

  @Override
  public StoredFiles files() throws FaultNotInjected {
    if (process != null) {
      throw new FaultNotInjected(name + " is running, so its files cannot be changed");
    }
    return storedFiles();
  }

  @Override
  public boolean hasFile(StoredFiles.Kind kind) throws FaultNotInjected {
    return !storedFiles().list(kind).isEmpty();
  }

  private StoredFiles storedFiles() {
    return new SimStoredFiles(
        machine.disk().files(), system::roleOf, () -> system.onFilesChanged(name));
  }

  @Override
  public void mayEnd(boolean isAllowed) {
    mayExit = isAllowed;
  }

  /** The last line of the node's log. */
  @Override
  public String lastWords() {
    List<String> lines = log.logLines();
    return lines.isEmpty() ? "" : lines.getLast().strip();
  }

  @Override
  public void pause() throws FaultNotInjected {
    if (process == null) {
      throw new FaultNotInjected(name + " is not running, so it cannot be paused");
    }
    logEvent("paused");
    process.pause();
  }

  @Override
  public void resume() {
    if (process != null && process.state() == State.PAUSED) {
      logEvent("resumed");
      process.resume();
    }
  }

  /** Ends the process when the cluster is closed. */
  void shutDown() {
    if (process != null) {
      end(process);
    }
  }

  /**
   * Ends the process after its program has thrown an exception; its writes are kept. An injected
   * crash is instead treated like {@link #kill()}, which may lose unsynced writes.
   */
  private void handleCrash(Throwable cause) {
    SimProcess crashedProcess = process;
    if (cause instanceof SimulatedCrashException && crashedProcess != null) {
      kill(crashedProcess, shared.drawPowerLoss());
      logEvent(String.valueOf(cause.getMessage()));
      return;
    }
    logEvent("crashed: " + cause);
    if (!mayExit) {
      if (crashes.isEmpty()) {
        firstCrashNanos = OptionalLong.of(shared.time.nanos());
      }
      crashes.add("%s crashed at %.1f s: %s".formatted(name, shared.time.nanos() / 1e9, cause));
      for (StackTraceElement frame : cause.getStackTrace()) {
        logEvent("  at " + frame);
      }
    }
    if (crashedProcess != null) {
      end(crashedProcess);
    }
  }

  private void end(SimProcess ending) {
    ending.end();
    process = null;
    program = null;
    shared.network.unregister(ending);
  }

  private void logEvent(String text) {
    log.addLogLine(shared.time.nanos(), "-- " + name + " " + text);
  }

  /** Ends a simulated program at a requested crash point; not an error. */
  private static final class SimulatedCrashException extends RuntimeException {
    /**
     * Creates the exception.
     *
     * @param where a description of the crash point, for the node's log
     */
    SimulatedCrashException(String where) {
      super(where);
    }
  }
}
