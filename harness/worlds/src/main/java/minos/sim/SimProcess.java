package minos.sim;

import java.io.File;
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
import minos.disk.ForwardingDisk;
import minos.disk.SimulatedDisk;
import minos.history.Op;
import minos.link.PartitionPacketFilter;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A simulated process: runs one program from its boot to its end. A step is one call into the
 * program, for example for a message or a timer.
 */
final class SimProcess implements SimProgramEnvironment {
  /**
   * The maximum number of messages in transit to a process; with more, a real process would run out
   * of memory.
   */
  private static final int MAX_IN_TRANSIT = 100_000;

  /** Each process's monotonic clock starts at a random reading below one hour. */
  private static final long CLOCK_ORIGIN_MAX_NANOS = 3_600_000_000_000L;

  private final Identity identity;
  private final SimSharedState shared;
  private final RandomGenerator random;
  private final long clockOriginNanos;
  private final Consumer<Throwable> onFailure;
  private final Runnable afterStep;

  /** For each blocking fsync in progress, the sends and {@code afterStep} calls that await it. */
  private final ArrayDeque<List<Runnable>> effectsAwaitingFsync = new ArrayDeque<>();

  private long blockedUntilNanos;
  private @Nullable Disk disk;
  private @Nullable SimDiskThread diskThread;
  private @Nullable RuntimeException crashCause;

  /** Tasks that became due while the process was paused or blocked, in order. */
  private final ArrayDeque<Runnable> deferredTasks = new ArrayDeque<>();

  /** Processes that hold a connection to this one, in the order of their first messages. */
  private final Map<String, SimProcess> inboundPeers = new LinkedHashMap<>();

  /** The id of the last message to each process. */
  private final Map<String, Long> lastSentIds = new HashMap<>();

  private @Nullable SimProgram program;
  private Node.State state = Node.State.RUNNING;
  private int messagesInTransit;

  /**
   * Creates a process without a program.
   *
   * @param onFailure called if the program throws, before the process ends
   * @param afterStep called after each step that does not throw
   */
  SimProcess(
      Identity identity, SimSharedState shared, Consumer<Throwable> onFailure, Runnable afterStep) {
    this.afterStep = afterStep;
    this.identity = identity;
    this.shared = shared;
    this.onFailure = onFailure;
    this.random = new SplittableRandom(identity.seed(shared.seed));
    this.clockOriginNanos = random.nextLong(CLOCK_ORIGIN_MAX_NANOS);
  }

  /** Sets the program that receives the messages of this process. */
  void setProgram(SimProgram newProgram) {
    program = newProgram;
  }

  int nodeIndex() {
    return identity.nodeIndex;
  }

  Node.State state() {
    return state;
  }

  Map<String, SimProcess> inboundPeers() {
    return inboundPeers;
  }

  void pause() {
    state = Node.State.PAUSED;
  }

  /** Resumes the process and runs the waiting tasks in order. */
  void resume() {
    state = Node.State.RUNNING;
    runDeferredTasks();
  }

  private void runDeferredTasks() {
    while (state == Node.State.RUNNING && !isBlockedInFsync() && !deferredTasks.isEmpty()) {
      runOrDefer(deferredTasks.remove());
    }
  }

  private boolean isBlockedInFsync() {
    return !effectsAwaitingFsync.isEmpty();
  }

  void end() {
    state = Node.State.GONE;
    deferredTasks.clear();
  }

  /**
   * Counts a message that is in transit to this process, until {@link #decrementInTransit} is
   * called.
   */
  void incrementInTransit() {
    messagesInTransit++;
  }

  void decrementInTransit() {
    messagesInTransit--;
  }

  void receive(SimProcess from, Object message) {
    inboundPeers.put(from.name(), from);
    Runnable task =
        messagesInTransit > MAX_IN_TRANSIT
            ? this::crashByFlood
            : () -> deliver(from.name(), message);
    if (identity.machine.isThrottled()) {
      identity.machine.scheduleOnCpu(() -> runOrDefer(task));
    } else {
      runOrDefer(task);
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

  void onDisconnect(String peer) {
    runOrDefer(() -> program().disconnected(peer));
  }

  /**
   * Tells the program that a peer was down, but only for its latest message to that peer. Otherwise
   * the program might treat a newer message, which can still arrive, as undelivered.
   */
  void onUnreachable(String peer, long messageId) {
    if (Objects.equals(lastSentIds.get(peer), messageId)) {
      runOrDefer(() -> program().unreachable(peer));
    }
  }

  void recordSend(String peer, long messageId) {
    lastSentIds.put(peer, messageId);
  }

  private void crashByFlood() {
    throw new IllegalStateException(
        "%,d messages are in transit to %s at once".formatted(messagesInTransit, name()));
  }

  private SimProgram program() {
    if (program == null) {
      throw new IllegalStateException(name() + " has no program yet");
    }
    return program;
  }

  private void runOrDefer(Runnable task) {
    switch (state) {
      case RUNNING -> {
        if (isBlockedInFsync()) {
          deferredTasks.add(task);
        } else {
          runStep(task);
        }
      }
      case PAUSED -> deferredTasks.add(task);
      case GONE, LOST -> {}
    }
  }

  private void runStep(Runnable task) {
    try {
      task.run();
      throwIfCrashed();
    } catch (RuntimeException | AssertionError e) {
      onFailure.accept(crashCause == null ? e : crashCause);
      return;
    }
    runAfterFsyncs(afterStep);
  }

  /**
   * Runs an effect of the current step once its fsyncs have completed, and never if the process
   * ends first. A real process would block in fsync; a simulated one continues at once, so its
   * effects wait instead.
   */
  void runAfterFsyncs(Runnable effect) {
    if (isBlockedInFsync()) {
      effectsAwaitingFsync.getLast().add(effect);
    } else {
      effect.run();
    }
  }

  void throwIfCrashed() {
    if (crashCause != null) {
      throw crashCause;
    }
  }

  @Override
  public void crash(Exception cause) {
    if (crashCause == null) {
      crashCause =
          cause instanceof RuntimeException unchecked
              ? unchecked
              : new IllegalStateException(cause.toString(), cause);
    }
  }

  @Override
  public List<String> nodes() {
    return shared.network.nodes();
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
    long now = shared.time.nanos();
    blockedUntilNanos = Math.max(now, blockedUntilNanos) + drawFsyncNanos();
    effectsAwaitingFsync.add(new ArrayList<>());
    shared.time.after(blockedUntilNanos - now, this::endFsync);
  }

  private void endFsync() {
    if (state.isGone()) {
      return;
    }
    try {
      identity.machine.disk().finishPendingFsync();
    } catch (IOException | RuntimeException e) {
      onFailure.accept(e);
      return;
    }
    effectsAwaitingFsync.remove().forEach(Runnable::run);
    runDeferredTasks();
  }

  @Override
  public String name() {
    return identity.name;
  }

  @Override
  public long nanos() {
    return identity.machine.clock().monotonicNanos() + clockOriginNanos;
  }

  @Override
  public Time.Timer after(long delayNanos, Runnable task) {
    shared.requireLoopThread(name(), "after");
    Alarm alarm = new Alarm(task);
    shared.time.after(identity.machine.clock().toTrueNanos(delayNanos), alarm);
    return alarm;
  }

  @Override
  public void send(String to, Object message) {
    shared.requireLoopThread(name(), "send");
    if (crashCause == null) {
      runAfterFsyncs(() -> shared.network.send(this, to, message));
    }
  }

  private long drawFsyncNanos() {
    return shared.settings().fsyncDelay().draw(random) + identity.machine.disk().fsyncDelayNanos();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void log(String line) {
    identity.log.addLogLine(shared.time.nanos(), line);
  }

  @Override
  public void write(String file, Supplier<String> line) {
    identity.log.addLineToFile(file, line);
    shared.network.traceLogLine(name(), line);
  }

  @Override
  public long wallNanos() {
    return identity.machine.clock().wallNanos();
  }

  /**
   * The identity of a process.
   *
   * @param nodeIndex index of the node, or {@link PartitionPacketFilter#CLIENTS}
   * @param incarnation number of the process among those of this name, from 1
   */
  record Identity(
      String name, int nodeIndex, int incarnation, SimLogFiles log, SimMachine machine) {
    /**
     * The random seed of this process; it depends only on the cluster's seed, the name of the node
     * and the number of its restarts.
     */
    long seed(long clusterSeed) {
      return mix(mix(clusterSeed + name.hashCode()) + incarnation);
    }

    /** The 64-bit finalizer of MurmurHash3. */
    private static long mix(long bits) {
      long once = (bits ^ (bits >>> 33)) * 0xff51afd7ed558ccdL;
      long twice = (once ^ (once >>> 33)) * 0xc4ceb9fe1a85ec53L;
      return twice ^ (twice >>> 33);
    }
  }

  /**
   * A timer that can still be cancelled if it expires during a pause. It runs twice: at expiry it
   * hands itself to the process, and as a step of the process it runs the task.
   */
  private final class Alarm implements Time.Timer, Runnable {
    private final Runnable task;
    private boolean hasExpired;
    private boolean cancelled;

    Alarm(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (cancelled) {
        return;
      }
      if (hasExpired) {
        task.run();
      } else {
        hasExpired = true;
        runOrDefer(this);
      }
    }

    @Override
    public void cancel() {
      cancelled = true;
    }
  }

  /** A disk that blocks its simulated process at each fsync. */
  private static final class BlockingFsyncDisk extends ForwardingDisk {
    private final Runnable blockProcess;

    BlockingFsyncDisk(SimulatedDisk disk, Runnable blockProcess) {
      super(disk);
      this.blockProcess = blockProcess;
      disk.beginDeferringFsyncs();
    }

    @Override
    public void fsyncFolder() throws IOException {
      super.fsyncFolder();
      blockProcess.run();
    }

    @Override
    protected File wrap(String name, File file) {
      return new ForwardingFile(file) {
        @Override
        public void fsync() throws IOException {
          super.fsync();
          blockProcess.run();
        }
      };
    }
  }
}
