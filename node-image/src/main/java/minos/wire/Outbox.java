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
  private long bytes;
  private final AtomicLong dropped = new AtomicLong();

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
        bytes -= FrameSizeEstimate.bytes(frames.removeFirst());
        dropped.incrementAndGet();
      }
      put(frame);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Removes and returns all frames; waits for the first one.
   *
   * @return empty if none came in time
   */
  public List<Frame> takeAll(long timeoutNanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long left = timeoutNanos;
      while (frames.isEmpty() && left > 0) {
        left = notEmpty.awaitNanos(left);
      }
      List<Frame> all = new ArrayList<>(frames);
      frames.clear();
      bytes = 0;
      return all;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Removes and returns the first frames, without waiting.
   *
   * @param maxWeight limit of their weight together, by {@link FrameSizeEstimate}; a single frame
   *     may exceed it
   */
  public List<Frame> poll(long maxWeight) {
    lock.lock();
    try {
      List<Frame> first = new ArrayList<>();
      long weight = 0;
      while (!frames.isEmpty() && weight < maxWeight) {
        Frame next = frames.removeFirst();
        weight += FrameSizeEstimate.bytes(next);
        first.add(next);
      }
      bytes -= weight;
      return first;
    } finally {
      lock.unlock();
    }
  }

  /** The number of frames that were dropped because the queue was full. */
  public long dropped() {
    return dropped.get();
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
    List<Frame> ignored = takeAll(0);
  }

  private boolean isFull() {
    return !frames.isEmpty() && (frames.size() >= maxFrames || bytes >= maxBytes);
  }

  private void put(Frame frame) {
    frames.addLast(frame);
    bytes += FrameSizeEstimate.bytes(frame);
    notEmpty.signal();
  }
}
