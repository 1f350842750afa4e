package minos.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import minos.node.net.FlushBatcher;
import minos.node.replica.Replica;
import minos.node.storage.ServerStorage;

/**
 * The event loop of a {@link Replica}, run by one thread at a time. Posting a task never blocks. If
 * the queue is full, the caller drops its message or rejects its request.
 *
 * <p>If the loop is idle, the posting thread runs one or two turns (iterations) itself, which is
 * faster than waking a thread. A dedicated loop thread handles timeouts and leftover tasks.
 */
final class ReplicaLoop {
  private static final int INBOX_CAPACITY = 8192;
  private static final int TASKS_PER_TURN = 256;

  /**
   * The maximum number of turns per call of {@link #runOnCallerThread}; then the loop's own thread
   * takes over.
   */
  private static final int CALLER_TURNS_MAX = 2;

  /**
   * The server is overloaded, and drops new tasks, once the inbox and the disk's backlog together
   * hold this many bytes.
   */
  private static final long MAX_BACKLOG_BYTES = 64L << 20;

  private record Task(long bytes, Consumer<Replica> action) {}

  /** Does nothing, but makes the inbox non-empty, so that another turn runs. */
  private static final Task WAKE_UP_TASK = new Task(/* bytes= */ 0, replica -> {});

  private final BlockingQueue<Task> inbox = new ArrayBlockingQueue<>(INBOX_CAPACITY);
  private final Queue<Consumer<Replica>> urgentTasks = new ConcurrentLinkedQueue<>();
  private final AtomicLong inboxBytes = new AtomicLong();
  private final AtomicLong lastDurableWriteNumber = new AtomicLong();
  private final AtomicBoolean hasFailed = new AtomicBoolean();
  private final Consumer<Throwable> onFatal;
  private final LongSupplier clock;
  private final FlushBatcher flushBatcher;
  private final DiskThread diskThread;
  private final SnapshotThread snapshotThread;
  private final Replica replica;
  private final Thread loopThread;

  /** The lock that a thread must hold to run the replica. */
  private final ReentrantLock turnLock = new ReentrantLock();

  /** The tasks of the current turn; only the thread that holds {@link #turnLock} uses them. */
  private final List<Task> turnTasks = new ArrayList<>();

  /** The loop thread's next scheduled wake-up. */
  private volatile long wakeUpAtNanos = Long.MIN_VALUE;

  private volatile boolean started;
  private volatile boolean stopping;

  /**
   * Creates the loop without starting it.
   *
   * @param replicaFactory creates the replica for this loop; nothing else may use the replica
   * @param clock the clock for the replica's timeouts, in nanoseconds
   * @param flushBatcher sends the replica's messages
   * @param onFatal receives the first failure after which the server must stop
   */
  ReplicaLoop(
      String name,
      ServerStorage storage,
      Function<ReplicaLoop, Replica> replicaFactory,
      LongSupplier clock,
      FlushBatcher flushBatcher,
      Consumer<Throwable> onFatal) {
    this.onFatal = onFatal;
    this.clock = clock;
    this.flushBatcher = flushBatcher;
    this.diskThread = new DiskThread(name + "-disk", storage.log(), this::onDurable, this::fail);
    this.snapshotThread =
        new SnapshotThread(
            name + "-snapshots",
            storage.snapshots(),
            System::nanoTime,
            LockSupport::parkNanos,
            this::fail);
    this.replica = replicaFactory.apply(this);
    this.loopThread =
        Thread.ofPlatform().name(name + "-loop").daemon().unstarted(this::runOnLoopThread);
  }

  void start() {
    diskThread.start();
    snapshotThread.start();
    started = true;
    loopThread.start();
  }

  /** The thread that writes the log. */
  DiskThread diskThread() {
    return diskThread;
  }

  SnapshotThread snapshotThread() {
    return snapshotThread;
  }

  /**
   * Runs a task soon, on this or another thread.
   *
   * @return false if the task was dropped because of overload
   */
  boolean trySubmit(Consumer<Replica> task) {
    boolean accepted = tryEnqueue(/* bytes= */ 0, task);
    runOnCallerThread();
    return accepted;
  }

  /**
   * Queues a task without running the loop; it may wait until the next {@link #runOnCallerThread}.
   * Returns false on overload.
   *
   * @param bytes the task's memory use
   */
  boolean tryEnqueue(long bytes, Consumer<Replica> task) {
    if (stopping || diskThread.backlogBytes() + inboxBytes.get() >= MAX_BACKLOG_BYTES) {
      return false;
    }
    inboxBytes.addAndGet(bytes);
    boolean accepted = inbox.offer(new Task(bytes, task));
    if (!accepted) {
      inboxBytes.addAndGet(-bytes);
    }
    return accepted;
  }

  /** Like {@link #trySubmit}, but never drops the task. */
  void submitUrgent(Consumer<Replica> task) {
    urgentTasks.add(task);
    // Every turn runs the urgent tasks, so a wake-up lost to a full inbox is harmless.
    boolean ignored = inbox.offer(WAKE_UP_TASK);
    LockSupport.unpark(loopThread);
  }

  /** The number of waiting tasks. */
  int waitingTaskCount() {
    return inbox.size();
  }

  long waitingBytes() {
    return inboxBytes.get();
  }

  /** Stops the loop after all writes are durable. */
  void close() throws InterruptedException {
    stopping = true;
    LockSupport.unpark(loopThread);
    loopThread.join();
    turnLock.lock(); // wait for other threads that still run the loop
    try {
      diskThread.close();
      snapshotThread.close();
    } finally {
      turnLock.unlock();
    }
  }

  /** Stops the loop like {@code kill -9}: waiting writes are lost. */
  void kill() throws InterruptedException {
    stopping = true;
    diskThread.dropQueued();
    close();
  }

  private void onDurable(long writeNumber) {
    lastDurableWriteNumber.set(writeNumber);
    // Every turn reads this number, so a wake-up lost to a full inbox is harmless.
    boolean ignored = inbox.offer(WAKE_UP_TASK);
    runOnCallerThread();
  }

  private void fail(Throwable cause) {
    stopping = true;
    if (hasFailed.compareAndSet(false, true)) {
      onFatal.accept(cause);
    }
  }

  /**
   * Runs the waiting tasks on the calling thread, unless another thread is running the loop. That
   * thread rechecks the inbox afterwards, so no task is missed.
   */
  void runOnCallerThread() {
    int turns = 0;
    while (started && !inbox.isEmpty() && !turnLock.isHeldByCurrentThread()) {
      if (turns == CALLER_TURNS_MAX) {
        LockSupport.unpark(loopThread);
        return;
      }
      turns++;
      if (!turnLock.tryLock()) {
        return;
      }
      try {
        drainAndRunTurn();
      } finally {
        turnLock.unlock();
      }
    }
  }

  private void runOnLoopThread() {
    while (!stopping) {
      turnLock.lock();
      try {
        drainAndRunTurn();
      } finally {
        turnLock.unlock();
      }
      long waitNanos = wakeUpAtNanos - clock.getAsLong();
      if (inbox.isEmpty() && waitNanos > 0 && !stopping) {
        LockSupport.parkNanos(this, waitNanos);
      }
    }
  }

  private void drainAndRunTurn() {
    if (stopping) {
      return;
    }
    try {
      inbox.drainTo(turnTasks, TASKS_PER_TURN);
      flushBatcher.batch(this::runTurn);
      wakeUpAt(replica.nextDeadlineNanos());
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private void runTurn() {
    replica.batch(this::runTasks);
    turnTasks.clear();
    for (Consumer<Replica> next = urgentTasks.poll(); next != null; next = urgentTasks.poll()) {
      next.accept(replica);
    }
  }

  private void runTasks() {
    replica.tick(clock.getAsLong());
    replica.onPersisted(lastDurableWriteNumber.get());
    replica.diskSpaceChanged(diskThread.space());
    for (Task task : turnTasks) {
      inboxBytes.addAndGet(-task.bytes());
      task.action().accept(replica);
    }
  }

  /** Wakes the loop's thread at this deadline, unless it wakes earlier anyway. */
  private void wakeUpAt(long deadlineNanos) {
    boolean sooner = deadlineNanos < wakeUpAtNanos;
    boolean isLoopThread = Thread.currentThread().equals(loopThread);
    // Any thread may move the wake-up earlier, but only the loop's thread may postpone it.
    if (sooner || isLoopThread) {
      wakeUpAtNanos = deadlineNanos;
    }
    if (sooner && !isLoopThread) {
      LockSupport.unpark(loopThread);
    }
  }
}
