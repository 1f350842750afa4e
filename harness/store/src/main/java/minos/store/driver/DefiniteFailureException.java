package minos.store.driver;

import java.util.Optional;

/** Thrown if an operation certainly did not take effect, and never will. */
public final class DefiniteFailureException extends Exception {
  private enum Reason {
    STATE,
    MISMATCH,
    SERVER
  }

  private final Reason reason;
  private final Optional<String> redirectAddress;

  private DefiniteFailureException(
      String message, Reason reason, Optional<String> redirectAddress) {
    super(message);
    this.reason = reason;
    this.redirectAddress = redirectAddress;
  }

  /**
   * Creates a failure caused by the object's state, such as a conflict. Other servers would fail,
   * too.
   */
  public static DefiniteFailureException dueToState(String message) {
    return new DefiniteFailureException(message, Reason.STATE, Optional.empty());
  }

  /** Creates the failure of a cas that found another value than the expected one. */
  public static DefiniteFailureException mismatch(String message) {
    return new DefiniteFailureException(message, Reason.MISMATCH, Optional.empty());
  }

  /** Creates a failure for an operation that this server refused, but another server may accept. */
  static DefiniteFailureException refusedByServer(String message) {
    return new DefiniteFailureException(message, Reason.SERVER, Optional.empty());
  }

  /** Creates a failure because the object is on another server. */
  static DefiniteFailureException movedTo(String redirectAddress, String message) {
    return new DefiniteFailureException(message, Reason.SERVER, Optional.of(redirectAddress));
  }

  boolean isMismatch() {
    return reason == Reason.MISMATCH;
  }

  /** Whether the client should try another server. */
  boolean mayWorkElsewhere() {
    return reason == Reason.SERVER;
  }

  /** The address of the server that has the object; empty if unknown. */
  Optional<String> redirectAddress() {
    return redirectAddress;
  }
}
