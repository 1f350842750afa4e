package minos.process.relay;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import minos.process.message.MessageLog;
import minos.sighting.MarkScanner;
import minos.sighting.SightingLog;
import minos.time.Time;
import minos.time.WallClock;
import tools.jackson.databind.node.ObjectNode;

/** Logs the messages that servers send each other through the relay. Thread-safe. */
final class RelayedMessageLog implements AutoCloseable {
  /** The id of a message that is not logged. */
  static final long NOT_LOGGED = -1;

  /** The maximum number of messages to log, which take about 200 MB. */
  private static final long MESSAGES_MAX = 500_000;

  private final MessageLog log;
  private final Time time;
  private final List<String> nodes;
  private final AtomicLong nextId = new AtomicLong();
  private final SightingLog sightings;
  private volatile boolean closed;

  RelayedMessageLog(MessageLog log, Time time, List<String> nodes, SightingLog sightings) {
    this.sightings = sightings;
    this.log = log;
    this.time = time;
    this.nodes = nodes;
    log.logStart(time.nanos(), WallClock.now());
  }

  /**
   * Logs a sent message.
   *
   * @param source index of the sending node; negative if the sender is not a node
   * @param message empty if it cannot be read
   * @return its id, or {@link #NOT_LOGGED}
   */
  long logSend(int source, int target, Optional<ObjectNode> message) {
    boolean isBetweenNodes = source >= 0 && target >= 0;
    if (closed || message.isEmpty() || !isBetweenNodes || nextId.get() >= MESSAGES_MAX) {
      return NOT_LOGGED;
    }
    long id = nextId.getAndIncrement();
    log.logSend(id, time.nanos(), nodes.get(source), nodes.get(target), message.get());
    return id;
  }

  /**
   * Logs the arrival or loss of a message.
   *
   * @param event {@code arrived}, or why the message was lost
   */
  void logOutcome(long id, int source, int target, String event) {
    if (!closed && id != NOT_LOGGED) {
      log.logOutcome(id, time.nanos(), event, nodes.get(source), nodes.get(target));
    }
  }

  /**
   * Returns the time for {@link #logMarks}. Call it before the delivery, since the receiver may act
   * at once.
   */
  long beginDelivery(int source, int target) {
    long nanos = sightings.nanos();
    if (target >= 0 && source != target) {
      sightings.heard(nodes.get(target), nanos);
    }
    return nanos;
  }

  /** Logs the marks in the next delivered bytes of a stream. */
  void logMarks(long nanos, int source, int target, MarkScanner stream, byte[] bytes) {
    if (source >= 0 && target >= 0 && source != target && sightings.isRecording()) {

      stream.add(
          bytes, mark -> sightings.received(nanos, mark, nodes.get(target), nodes.get(source)));
    }
  }

  /** Ignores later messages. */
  @Override
  public void close() {
    closed = true;
    log.close();
  }
}
