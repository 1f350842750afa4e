package minos.sim;

/**
 * A program that runs in a simulated process. Called by one thread. It must not use static
 * variables, since they would survive a simulated crash.
 */
public interface SimProgram {
  /**
   * Receives a message. Messages may be late or out of order and, depending on the settings, lost
   * or duplicated.
   */
  void receive(String from, Object message);

  /**
   * Receives a client operation. Not called if the system has {@linkplain SimSystem#connect its own
   * clients}.
   */
  default void request(SimRequest request) {
    throw new UnsupportedOperationException(
        getClass().getName() + " serves no clients; implement request(SimRequest)");
  }

  /**
   * Called when a connection breaks because the peer has ended. Messages to it may or may not have
   * been received. Not called for a peer that is paused or partitioned.
   */
  default void disconnected(String peer) {}

  /**
   * Called if no connection could be made because the peer is down; the message was not received.
   */
  default void unreachable(String peer) {}
}
