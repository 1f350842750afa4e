package minos.process.message;

import tools.jackson.databind.node.ObjectNode;

/** Exchanges messages with a program. */
interface MessageTransport extends AutoCloseable {
  /** The maximum length of a message; a longer one is a protocol violation. */
  int MAX_MESSAGE_BYTES = 1 << 20;

  /** Sends a message to the program without waiting; it may be lost. */
  void send(ObjectNode message);

  @Override
  void close();

  /** Receives what a program sends, on threads of the transport. */
  interface MessageListener {
    /** Receives a message. May block to apply backpressure. */
    void onMessage(byte[] message);

    /** Called when the program currently has nothing more to send. */
    void onIdle();

    /** Called when the program violated the protocol, with a description. */
    void onViolation(String violation);

    /** Called when the program violated the protocol so badly that no more messages can be read. */
    void onFatalError(String why);
  }
}
