package minos.wire;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A bounded queue of frames to be written to one connection; adding never blocks. */
public final class Outbox {
  private final int maxFrames;
  private final long maxBytes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private final ArrayDeque<Frame> frames = new ArrayDeque<>();
  private long queuedBytes;
  private final AtomicLong droppedCount = new AtomicLong();

  /**
   * Creates an empty queue.
   *
   * @param maxBytes the approximate size limit, by {@link FrameSizeEstimate}; a single frame may
   *     exceed it
   */
  public Outbox(int maxFrames, long maxBytes) {
    this.maxFrames = maxFrames;
    this.maxBytes = maxBytes;
  }

  /**
   * Adds a frame.
   *
   * @return false if the queue is full; the frame is then not added
   */
  public boolean add(Frame frame) {
    lock.lock();
    try {
      if (isFull()) {
        return false;
      }
      put(frame);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Adds a frame, and drops the oldest ones if the queue is full. */
  public void addDroppingOldest(Frame frame) {
    lock.lock();
    try {
      while (isFull()) {
        queuedBytes -= FrameSizeEstimate.bytes(frames.removeFirst());
        droppedCount.incrementAndGet();
      }
      put(frame);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Removes and returns all frames, waiting if there are none.
   *
   * @return empty on timeout
   */
  public List<Frame> takeAll(long timeoutNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long nanosLeft = timeoutNanos;
      while (frames.isEmpty() && nanosLeft > 0) {
        nanosLeft = notEmpty.awaitNanos(nanosLeft);
      }
      List<Frame> all = new ArrayList<>(frames);
      frames.clear();
      queuedBytes = 0;
      return all;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Removes and returns the oldest frames, without waiting.
   *
   * @param limitBytes the total size limit, by {@link FrameSizeEstimate}; the last frame may exceed
   *     it
   */
  public List<Frame> poll(long limitBytes) {
    lock.lock();
    try {
      List<Frame> batch = new ArrayList<>();
      long batchBytes = 0;
      while (!frames.isEmpty() && batchBytes < limitBytes) {
        Frame next = frames.removeFirst();
        batchBytes += FrameSizeEstimate.bytes(next);
        batch.add(next);
      }
      queuedBytes -= batchBytes;
      return batch;
    } finally {
      lock.unlock();
    }
  }

  /** The number of frames that were dropped because the queue was full. */
  public long droppedCount() {
    return droppedCount.get();
  }

  public int size() {
    lock.lock();
    try {
      return frames.size();
    } finally {
      lock.unlock();
    }
  }

  /** Drops all frames. */
  public void clear() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      frames.clear();
      queuedBytes = 0;
    } finally {
      lock.unlock();
    }
  }

  private boolean isFull() {
    return !frames.isEmpty() && (frames.size() >= maxFrames || queuedBytes >= maxBytes);
  }

  private void put(Frame frame) {
    frames.addLast(frame);
    queuedBytes += FrameSizeEstimate.bytes(frame);
    notEmpty.signal();
  }
}
