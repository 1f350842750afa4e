package minos.sim;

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
import minos.cluster.StoredFiles;
import org.jspecify.annotations.Nullable;

/** A simulated node: a disk, a log, and a process that can be killed and restarted. */
final class SimNode<P extends SimProgram, S extends SimStorage> implements Node {
  private final String name;
  private final int place;
  private final SimSystem<P, S> system;
  private final SimProcess.Environment world;
  private final RandomGenerator random;
  private final S storage;
  private final SimLogFiles log = new SimLogFiles();
  private final SimMachine machine;

  private @Nullable SimProcess process;
  private @Nullable P program;
  private int lives;
  private final List<String> deaths = new ArrayList<>();
  private OptionalLong firstDeath = OptionalLong.empty();
  private boolean mayEnd;

  SimNode(
      String name,
      int place,
      SimSystem<P, S> system,
      SimProcess.Environment world,
      RandomGenerator random) {
    this.name = name;
    this.place = place;
    this.system = system;
    this.world = world;
    this.random = random;
    this.storage = system.format(name);
    this.machine = new SimMachine(world.time());
  }

  @Override
  public String name() {
    return name;
  }

  SimLogFiles log() {
    return log;
  }

  /** The crashes that no fault explains, each with its time and exception. */
  List<String> deaths() {
    return List.copyOf(deaths);
  }

  /** The time of the first crash that no fault explains. */
  OptionalLong firstDeath() {
    return firstDeath;
  }

  /** The program of the node, if its process is running and not paused; otherwise empty. */
  Optional<P> answering() {
    return state() == State.RUNNING ? Optional.ofNullable(program) : Optional.empty();
  }

  @Override
  public State state() {
    return process == null ? State.GONE : process.state();
  }

  @Override
  public void start() throws FaultNotInjected {
    if (process == null) {
      lives++;
      say("starts, life " + lives);
      SimProcess booting =
          new SimProcess(
              new SimProcess.Identity(name, place, lives, log, machine), world, this::diedBecause);
      process = booting;
      try {
        P booted = system.boot(booting, storage);
        booting.runs(booted);
        program = booted;
        world.network().join(booting);
      } catch (RuntimeException e) {
        diedBecause(e);
        throw new FaultNotInjected(name + " crashed at its start: " + e, e);
      }
    }
  }

  /**
   * Kills the process; a random part of the kills also loses writes that are not yet fsynced, see
   * {@link SimSettings}.
   */
  @Override
  public void kill() {
    if (process != null) {
      kill(process, world.grid().failsNow());
    }
  }

  private void kill(SimProcess killed, boolean losesPower) {
    say(
        losesPower
            ? "killed by a power loss; writes not yet fsynced are lost"
            : "killed; its writes are kept");
    end(killed);
    if (losesPower) {
      storage.losePower(random);
    }
  }

  @Override
  public void losePower() {
    if (process != null) {
      kill(process, true);
    }
  }

  /** Ends the process immediately; keeps all its writes. */
  @Override
  public void stop() {
    if (process != null) {
      say("stopped");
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

  @Override
  public Saboteur saboteur() throws FaultNotInjected {
    return storage
        .saboteur()
        .orElseThrow(
            () -> new FaultNotInjected(name + " cannot have faults injected inside its process"));
  }

  @Override
  public StoredFiles files() throws FaultNotInjected {
    if (process != null) {
      throw new FaultNotInjected(name + " is running, so its files cannot be changed");
    }
    return stored();
  }

  @Override
  public boolean hasFile(StoredFiles.Kind kind) throws FaultNotInjected {
    return !stored().list(kind).isEmpty();
  }

  private StoredFiles stored() throws FaultNotInjected {
    return storage.files().orElseThrow(() -> new FaultNotInjected(name + " has no files"));
  }

  @Override
  public void mayEnd(boolean may) {
    mayEnd = may;
  }

  @Override
  public String lastWords() {
    List<String> text = log.text();
    return text.isEmpty() ? "" : text.getLast().strip();
  }

  @Override
  public void pause() throws FaultNotInjected {
    if (process == null) {
      throw new FaultNotInjected(name + " is not running, so it cannot be paused");
    }
    say("paused");
    process.pause();
  }

  @Override
  public void resume() {
    if (process != null && process.state() == State.PAUSED) {
      say("resumed");
      process.resume();
    }
  }

  /** Ends the process when the cluster is closed. */
  void endWithCluster() {
    if (process != null) {
      end(process);
    }
  }

  /**
   * Ends the process after its program has thrown an exception; its writes are kept, unless the
   * crash simulates a power loss.
   */
  private void diedBecause(RuntimeException cause) {
    SimProcess dead = process;
    if (cause instanceof SimulatedCrashException && dead != null) {
      kill(dead, world.grid().failsNow());
      say(String.valueOf(cause.getMessage()));
      return;
    }
    say("crashed: " + cause);
    if (!mayEnd) {
      firstDeath = deaths.isEmpty() ? OptionalLong.of(world.time().nanos()) : firstDeath;
      deaths.add("%s crashed at %.1f s: %s".formatted(name, world.time().nanos() / 1e9, cause));
      for (StackTraceElement frame : cause.getStackTrace()) {
        say("  at " + frame);
      }
    }
    if (dead != null) {
      end(dead);
    }
  }

  private void end(SimProcess ending) {
    ending.end();
    process = null;
    program = null;
    world.network().leave(ending);
  }

  private void say(String text) {
    log.add(world.time().nanos(), "-- " + name + " " + text);
  }
}
