package minos.store.driver;

import java.util.Optional;

/** Thrown if an operation certainly did not take effect, and never will. */
public final class DefiniteFailureException extends Exception {
  private final boolean elsewhere;
  private final Optional<String> address;

  private DefiniteFailureException(String message, boolean elsewhere, Optional<String> address) {
    super(message);
    this.elsewhere = elsewhere;
    this.address = address;
  }

  /**
   * Creates a failure that is due to the state of the object, which is the same on every server.
   */
  public static DefiniteFailureException because(String message) {
    return new DefiniteFailureException(message, false, Optional.empty());
  }

  /** Creates a failure for an operation that this server refused, but another server may accept. */
  static DefiniteFailureException here(String message) {
    return new DefiniteFailureException(message, true, Optional.empty());
  }

  /** Creates a failure because the object is on another server. */
  static DefiniteFailureException movedTo(String address, String message) {
    return new DefiniteFailureException(message, true, Optional.of(address));
  }

  /** Whether the client should try another server. */
  boolean mayWorkElsewhere() {
    return elsewhere;
  }

  /** The address of the server that has the object; empty if unknown. */
  Optional<String> address() {
    return address;
  }
}
