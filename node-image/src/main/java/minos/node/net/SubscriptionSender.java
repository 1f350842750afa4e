package minos.node.net;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import minos.client.SubscriptionEnd;
import minos.node.net.InboundHandler.WatchUpdate;
import minos.raft.Entry;
import minos.wire.Frame;

/**
 * Streams committed entries to one subscriber. Fetches the next batch only after the previous one
 * is written to the socket. A slow subscriber therefore costs one batch of memory and never delays
 * the server. A subscriber that stalls for too long is dropped.
 */
final class SubscriptionSender {
  /** How long a batch may wait to be read by the subscriber. */
  private static final long WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private enum State {
    NOT_SUBSCRIBED,
    /** The entries must be requested again, because the server was overloaded. */
    MUST_REQUEST_AGAIN,
    /** The entries have been requested, and have not arrived yet. */
    REQUESTED,
    /** A batch is being written to the socket. */
    WRITING,
    ENDED
  }

  private final InboundHandler handler;
  private final Consumer<Frame> send;
  private final LongSupplier clock;

  /**
   * Kept in a field because the server identifies a request for entries (a watch) by this callback
   * instance.
   */
  private final Consumer<WatchUpdate> onWatchResult = this::onWatchResult;

  private State state = State.NOT_SUBSCRIBED;
  private long nextIndex;
  private long lastResultQueuedNanos;
  private boolean endFrameWritten;

  /**
   * Creates a sender without a subscription.
   *
   * @param send adds a frame to the connection's queue; never blocks
   * @param clock a monotonic clock, in nanoseconds
   */
  SubscriptionSender(InboundHandler handler, Consumer<Frame> send, LongSupplier clock) {
    this.handler = handler;
    this.send = send;
    this.clock = clock;
  }

  /**
   * Starts the subscription at a log index.
   *
   * @return false if this connection already has a subscription, or the index is invalid
   */
  synchronized boolean subscribe(long from) {
    if (state != State.NOT_SUBSCRIBED || from < 1) {
      return false;
    }
    nextIndex = from;
    requestEntries();
    return true;
  }

  private void requestEntries() {
    state = State.REQUESTED;
    boolean isAccepted = handler.watchEntries(nextIndex, onWatchResult);
    if (!isAccepted && state == State.REQUESTED) {
      state = State.MUST_REQUEST_AGAIN;
    }
  }

  private synchronized void onWatchResult(WatchUpdate result) {
    if (state == State.ENDED) {
      return;
    }
    lastResultQueuedNanos = clock.getAsLong();
    switch (result) {
      case WatchUpdate.Compacted(long first) -> end(new SubscriptionEnd.Compacted(first));
      case WatchUpdate.Entries(List<Entry> entries) -> {
        nextIndex = entries.getLast().index() + 1;
        state = State.WRITING;
        send.accept(new Frame.Committed(entries));
      }
    }
  }

  /** Called when these frames have been written to the socket. */
  synchronized void onWritten(List<Frame> frames) {
    if (state == State.NOT_SUBSCRIBED) {
      return;
    }
    if (frames.stream().anyMatch(Frame.SubscriptionEnded.class::isInstance)) {
      endFrameWritten = true;
    } else if (state == State.WRITING
        && frames.stream().anyMatch(Frame.Committed.class::isInstance)) {
      requestEntries();
    }
  }

  /**
   * Repeats a rejected request for entries, or ends a stalled subscription. Called for each
   * incoming frame, such as a ping.
   *
   * @return false if even the SubscriptionEnded frame could not be written in time; the caller then
   *     closes the connection
   */
  synchronized boolean checkProgress() {
    if (state == State.NOT_SUBSCRIBED) {
      return true;
    }
    long waitedNanos = clock.getAsLong() - lastResultQueuedNanos;
    if (state == State.MUST_REQUEST_AGAIN) {
      requestEntries();
    } else if (state == State.WRITING && waitedNanos > WRITE_TIMEOUT_NANOS) {
      end(new SubscriptionEnd.TooSlow(nextIndex));
    }
    // One timeout for the batch, and a second one for the end frame.
    boolean isEndFrameOverdue =
        state == State.ENDED && !endFrameWritten && waitedNanos > 2 * WRITE_TIMEOUT_NANOS;
    return !isEndFrameOverdue;
  }

  /** Ends the subscription, because the connection is closed. */
  synchronized void close() {
    boolean hasPendingRequest = state == State.REQUESTED;
    state = State.ENDED;
    if (hasPendingRequest) {
      handler.cancelWatch(onWatchResult);
    }
  }

  private void end(SubscriptionEnd why) {
    state = State.ENDED;
    send.accept(new Frame.SubscriptionEnded(why));
  }
}
