package minos.cluster;

/** A message or event inside a cluster. Times are nanoseconds on the cluster's clock. */
public sealed interface Traced {
  long nanos();

  /**
   * A message was sent.
   *
   * @param message unique number of the message
   * @param body its content, an immutable value
   */
  record Sent(long nanos, long message, String from, String to, Object body) implements Traced {}

  /** A message arrived, maybe for the second time. */
  record Received(long nanos, long message) implements Traced {}

  /** A message, or one copy of it, was lost. */
  record Dropped(long nanos, long message, String why) implements Traced {}

  /**
   * A node logged an event.
   *
   * @param line the event as JSON
   */
  record Noted(long nanos, String node, String line) implements Traced {}
}
