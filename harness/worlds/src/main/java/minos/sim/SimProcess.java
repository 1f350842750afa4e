package minos.sim;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import minos.cluster.Node;
import minos.disk.Disk;
import minos.history.Op;
import minos.link.PartitionPacketFilter;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** A simulated process: runs one program from its boot to its end. */
final class SimProcess implements SimProgramEnvironment {
  /**
   * The maximum number of messages in transit to a process; with more, a real process would run out
   * of memory.
   */
  private static final int UNDER_WAY_MAX = 100_000;

  private final Identity identity;
  private final SimSharedState world;
  private final RandomGenerator random;
  private final long clockOrigin;
  private final Consumer<Throwable> failed;
  private final Runnable stepped;

  /** For each blocking fsync in progress, what the program has sent after it. */
  private final ArrayDeque<List<Runnable>> fsyncs = new ArrayDeque<>();

  private long blockedUntil;
  private @Nullable Disk disk;
  private @Nullable SimDiskThread diskThread;
  private @Nullable RuntimeException crashed;

  /** Tasks that became due while the process was paused or blocked, in order. */
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

  /** Processes that hold a connection to this one, in the order of their first messages. */
  private final Map<String, SimProcess> callers = new LinkedHashMap<>();

  /** The number of the last message to each process. */
  private final Map<String, Long> lastSent = new HashMap<>();

  private @Nullable SimProgram program;
  private Node.State state = Node.State.RUNNING;
  private int underWay;

  /**
   * @param failed called if the program throws, before the process ends
   * @param stepped called after each step that it survives
   */
  SimProcess(
      Identity identity, SimSharedState world, Consumer<Throwable> failed, Runnable stepped) {
    this.stepped = stepped;
    this.identity = identity;
    this.world = world;
    this.failed = failed;
    this.random = new SplittableRandom(identity.seed(world.seed()));
    this.clockOrigin = random.nextLong(3_600_000_000_000L);
  }

  /** Sets the program that receives the messages of this process. */
  void runs(SimProgram booted) {
    program = booted;
  }

  int place() {
    return identity.place;
  }

  Node.State state() {
    return state;
  }

  Map<String, SimProcess> callers() {
    return callers;
  }

  void pause() {
    state = Node.State.PAUSED;
  }

  /** Resumes the process and runs the waiting tasks in order. */
  void resume() {
    state = Node.State.RUNNING;
    runWaiting();
  }

  private void runWaiting() {
    while (state == Node.State.RUNNING && fsyncs.isEmpty() && !waiting.isEmpty()) {
      run(waiting.remove());
    }
  }

  void end() {
    state = Node.State.GONE;
    waiting.clear();
  }

  /** Counts a message that is in transit to this process, until {@link #arrived} is called. */
  void expects() {
    underWay++;
  }

  void arrived() {
    underWay--;
  }

  void receive(SimProcess from, Object message) {
    callers.put(from.name(), from);
    Runnable task =
        underWay > UNDER_WAY_MAX ? this::crashByFlood : () -> deliver(from.name(), message);
    if (identity.machine.isSlow()) {
      identity.machine.work(() -> run(task));
    } else {
      run(task);
    }
  }

  private void deliver(String from, Object message) {
    if (message instanceof SimRequestClient.Request(long number, Op op)) {
      program()
          .request(
              new SimRequest(
                  op, completion -> send(from, new SimRequestClient.Response(number, completion))));
    } else {
      program().receive(from, message);
    }
  }

  void disconnected(String peer) {
    run(() -> program().disconnected(peer));
  }

  /**
   * Notifies the program that a message found no process, unless it has sent another one to the
   * same peer since: that one may arrive, so the program must not give it up as never received.
   */
  void unreachable(String peer, long message) {
    if (Objects.equals(lastSent.get(peer), message)) {
      run(() -> program().unreachable(peer));
    }
  }

  void sends(String peer, long message) {
    lastSent.put(peer, message);
  }

  private void crashByFlood() {
    throw new IllegalStateException(
        "%,d messages are in transit to %s at once".formatted(underWay, name()));
  }

  private SimProgram program() {
    if (program == null) {
      throw new IllegalStateException(name() + " has no program yet");
    }
    return program;
  }

  private void run(Runnable task) {
    switch (state) {
      case RUNNING -> {
        if (fsyncs.isEmpty()) {
          attempt(task);
        } else {
          waiting.add(task);
        }
      }
      case PAUSED -> waiting.add(task);
      case GONE, LOST -> {}
    }
  }

  private void attempt(Runnable task) {
    try {
      task.run();
      throwIfCrashed();
    } catch (RuntimeException | AssertionError e) {
      failed.accept(crashed == null ? e : crashed);
      return;
    }
    stepped.run();
  }

  void throwIfCrashed() {
    if (crashed != null) {
      throw crashed;
    }
  }

  @Override
  public void crash(Exception cause) {
    if (crashed == null) {
      crashed =
          cause instanceof RuntimeException unchecked
              ? unchecked
              : new IllegalStateException(cause.toString(), cause);
    }
  }

  @Override
  public List<String> nodes() {
    return world.network().nodes();
  }

  @Override
  public Disk disk() {
    if (disk == null) {
      disk = new BlockingFsyncDisk(identity.machine.disk(), this::beginFsync);
    }
    return disk;
  }

  @Override
  public SimDiskThread diskThread() {
    if (diskThread == null) {
      diskThread = new SimDiskThread(this, identity.machine.disk(), this::drawFsyncNanos);
    }
    return diskThread;
  }

  private void beginFsync() {
    long now = world.time().nanos();
    blockedUntil = Math.max(now, blockedUntil) + drawFsyncNanos();
    fsyncs.add(new ArrayList<>());
    world.time().after(blockedUntil - now, this::endFsync);
  }

  private void endFsync() {
    if (state.isGone()) {
      return;
    }
    try {
      identity.machine.disk().finishFsyncs();
    } catch (IOException | RuntimeException e) {
      failed.accept(e);
      return;
    }
    fsyncs.remove().forEach(Runnable::run);
    runWaiting();
  }

  @Override
  public String name() {
    return identity.name;
  }

  @Override
  public long nanos() {
    return identity.machine.clock().monotonicNanos() + clockOrigin;
  }

  @Override
  public Time.Timer after(long delayNanos, Runnable task) {
    world.requireLoopThread(name(), "after");
    Alarm alarm = new Alarm(task);
    world.time().after(identity.machine.clock().really(delayNanos), alarm);
    return alarm;
  }

  @Override
  public void send(String to, Object message) {
    world.requireLoopThread(name(), "send");
    if (crashed != null) {
      return;
    }
    if (fsyncs.isEmpty()) {
      world.network().send(this, to, message);
    } else {
      fsyncs.getLast().add(() -> world.network().send(this, to, message));
    }
  }

  private long drawFsyncNanos() {
    return world.settings().force().draw(random) + identity.machine.disk().slowNanos();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void log(String line) {
    identity.log.add(world.time().nanos(), line);
  }

  @Override
  public void write(String file, Supplier<String> line) {
    identity.log.write(file, line);
    world.network().noted(name(), line);
  }

  @Override
  public long wallNanos() {
    return identity.machine.clock().wallNanos();
  }

  /**
   * The identity of a process.
   *
   * @param place index of the node, or {@link PartitionPacketFilter#CLIENTS}
   * @param life number of the process among those of this name, from 1
   */
  record Identity(String name, int place, int life, SimLogFiles log, SimMachine machine) {
    /**
     * The random seed of this process; it depends only on the cluster's seed, the name of the node
     * and the number of its restarts.
     */
    long seed(long seedOfCluster) {
      return mix(mix(seedOfCluster + name.hashCode()) + life);
    }

    private static long mix(long bits) {
      long once = (bits ^ (bits >>> 33)) * 0xff51afd7ed558ccdL;
      long twice = (once ^ (once >>> 33)) * 0xc4ceb9fe1a85ec53L;
      return twice ^ (twice >>> 33);
    }
  }

  /**
   * A timer. Once cancelled it does not run, even if it was already waiting for the end of a pause.
   */
  private final class Alarm implements Time.Timer, Runnable {
    private final Runnable task;
    private boolean due;
    private boolean cancelled;

    Alarm(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (due) {
        if (!cancelled) {
          task.run();
        }
      } else if (!cancelled) {
        due = true;
        SimProcess.this.run(this);
      }
    }

    @Override
    public void cancel() {
      cancelled = true;
    }
  }
}
