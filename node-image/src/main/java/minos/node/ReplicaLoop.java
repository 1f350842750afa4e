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
 * The event loop of a {@link Replica}, run by one thread at a time. Other threads post tasks
 * without blocking; if the queue is full, they drop the message or reject the request.
 *
 * <p>A thread that posts a task also runs the loop, for a turn or two, if no other thread does:
 * that is faster than waking one up. The loop's own thread handles timeouts and remaining tasks.
 */
final class ReplicaLoop {
  private static final int INBOX_CAPACITY = 8192;
  private static final int TASKS_PER_TURN = 256;

  /**
   * The maximum number of turns that another thread runs in {@link #runOnCallerThread} before the
   * loop's own thread continues.
   */
  private static final int CALLER_TURNS_MAX = 2;

  /**
   * The number of bytes waiting for the loop and the disk at which the server is overloaded and
   * drops new tasks.
   */
  private static final long MAX_BACKLOG_BYTES = 64L << 20;

  private record Task(long bytes, Consumer<Replica> action) {}

  private static final Task WAKE_UP_TASK = new Task(0, replica -> {});

  private final BlockingQueue<Task> inbox = new ArrayBlockingQueue<>(INBOX_CAPACITY);
  private final Queue<Consumer<Replica>> urgent = new ConcurrentLinkedQueue<>();
  private final AtomicLong inboxBytes = new AtomicLong();
  private final AtomicLong lastDurableWrite = new AtomicLong();
  private final AtomicBoolean failing = new AtomicBoolean();
  private final Consumer<Throwable> onFatal;
  private final LongSupplier clock;
  private final FlushBatcher flushes;
  private final DiskThread disk;
  private final SnapshotThread snapshots;
  private final Replica replica;
  private final Thread thread;

  /** The lock that a thread must hold to run the replica. */
  private final ReentrantLock turnLock = new ReentrantLock();

  /** The tasks of the current turn; only the thread that holds {@link #turnLock} uses them. */
  private final List<Task> tasks = new ArrayList<>();

  /** When the loop's thread wakes up by itself. */
  private volatile long wakesAt = Long.MIN_VALUE;

  private volatile boolean started;
  private volatile boolean stopping;

  /**
   * Creates the loop without starting it.
   *
   * @param replica creates the replica for this loop; nothing else may use the replica
   * @param clock the clock for the replica's timeouts, in nanoseconds
   * @param flushes sends the replica's messages
   * @param onFatal receives the first failure after which the server must stop
   */
  ReplicaLoop(
      String name,
      ServerStorage storage,
      Function<ReplicaLoop, Replica> replica,
      LongSupplier clock,
      FlushBatcher flushes,
      Consumer<Throwable> onFatal) {
    this.onFatal = onFatal;
    this.clock = clock;
    this.flushes = flushes;
    this.disk = new DiskThread(name + "-disk", storage.log(), this::onDurable, this::fail);
    this.snapshots =
        new SnapshotThread(
            name + "-snapshots",
            storage.snapshots(),
            System::nanoTime,
            LockSupport::parkNanos,
            this::fail);
    this.replica = replica.apply(this);
    this.thread = Thread.ofPlatform().name(name + "-loop").daemon().unstarted(this::run);
  }

  void start() {
    disk.start();
    snapshots.start();
    started = true;
    thread.start();
  }

  /** The thread that writes the log. */
  DiskThread disk() {
    return disk;
  }

  /** The thread for operations on snapshots. */
  SnapshotThread snapshots() {
    return snapshots;
  }

  /**
   * Runs a task soon, on this or another thread; drops it if the loop is overloaded.
   *
   * @return false if the server is overloaded; the task is then dropped
   */
  boolean offer(Consumer<Replica> task) {
    boolean accepted = post(0, task);
    runOnCallerThread();
    return accepted;
  }

  /**
   * Like {@link #offer}, but only queues the task, which may wait until the next {@link
   * #runOnCallerThread}.
   *
   * @param bytes memory that the task uses
   */
  boolean post(long bytes, Consumer<Replica> task) {
    if (stopping || disk.backlogBytes() + inboxBytes.get() >= MAX_BACKLOG_BYTES) {
      return false;
    }
    inboxBytes.addAndGet(bytes);
    boolean accepted = inbox.offer(new Task(bytes, task));
    if (!accepted) {
      inboxBytes.addAndGet(-bytes);
    }
    return accepted;
  }

  /** Like {@link #offer}, but never drops the task. */
  void postUrgent(Consumer<Replica> task) {
    urgent.add(task);
    // Each turn also runs these tasks, so it does not matter if the inbox is full.
    boolean ignored = inbox.offer(WAKE_UP_TASK);
    LockSupport.unpark(thread);
  }

  /** The number of waiting tasks. */
  int waitingTasks() {
    return inbox.size();
  }

  long waitingBytes() {
    return inboxBytes.get();
  }

  /** Stops the loop after all writes are durable. */
  void close() throws InterruptedException {
    stopping = true;
    LockSupport.unpark(thread);
    thread.join();
    turnLock.lock(); // wait for other threads that still run the loop
    try {
      disk.close();
      snapshots.close();
    } finally {
      turnLock.unlock();
    }
  }

  /** Stops the loop like {@code kill -9}: waiting writes are lost. */
  void kill() throws InterruptedException {
    stopping = true;
    disk.dropWaiting();
    close();
  }

  private void onDurable(long write) {
    lastDurableWrite.set(write);
    // Each turn also reads this number, so it does not matter if the inbox is full.
    boolean ignored = inbox.offer(WAKE_UP_TASK);
    runOnCallerThread();
  }

  private void fail(Throwable why) {
    stopping = true;
    if (failing.compareAndSet(false, true)) {
      onFatal.accept(why);
    }
  }

  /**
   * Runs the waiting tasks on the calling thread, unless another thread does so. Whoever runs the
   * loop checks for new tasks afterwards, so none is left behind.
   */
  void runOnCallerThread() {
    int turns = 0;
    while (started && !inbox.isEmpty() && !turnLock.isHeldByCurrentThread()) {
      if (turns++ == CALLER_TURNS_MAX) {
        LockSupport.unpark(thread);
        return;
      }
      if (!turnLock.tryLock()) {
        return;
      }
      try {
        takeTurn();
      } finally {
        turnLock.unlock();
      }
    }
  }

  private void run() {
    while (!stopping) {
      turnLock.lock();
      try {
        takeTurn();
      } finally {
        turnLock.unlock();
      }
      long wait = wakesAt - clock.getAsLong();
      if (inbox.isEmpty() && wait > 0 && !stopping) {
        LockSupport.parkNanos(this, wait);
      }
    }
  }

  private void takeTurn() {
    if (stopping) {
      return;
    }
    try {
      inbox.drainTo(tasks, TASKS_PER_TURN);
      flushes.batch(this::runTurn);
      wakeUpAt(replica.nextDeadlineNanos());
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  private void runTurn() {
    replica.batch(this::runTasks);
    tasks.clear();
    for (Consumer<Replica> next = urgent.poll(); next != null; next = urgent.poll()) {
      next.accept(replica);
    }
  }

  private void runTasks() {
    replica.tick(clock.getAsLong());
    replica.persisted(lastDurableWrite.get());
    replica.diskSpaceChanged(disk.space());
    for (Task task : tasks) {
      inboxBytes.addAndGet(-task.bytes());
      task.action().accept(replica);
    }
  }

  /** Makes the loop's thread wake up for this deadline, unless an earlier one will. */
  private void wakeUpAt(long deadline) {
    boolean sooner = deadline < wakesAt;
    boolean isLoopThread = Thread.currentThread().equals(thread);
    if (sooner || isLoopThread) {
      wakesAt = deadline;
    }
    if (sooner && !isLoopThread) {
      LockSupport.unpark(thread);
    }
  }
}
