package minos.client;

import java.util.Optional;
import minos.kv.Command;
import minos.raft.Assertion;

/**
 * A call without an outcome yet: its session, its sequence number, and whether an attempt may have
 * taken effect.
 */
final class PendingCall {
  private final long ordinal;
  private final long callNumber;
  private final ClientCall clientCall;
  private final long deadlineNanos;
  private Optional<ActiveSession> session = Optional.empty();
  private long sequence;
  private boolean inDoubt;
  private String lastFailure = "no answer";

  /**
   * Creates a pending call.
   *
   * @param ordinal its position in the order in which the client's calls began
   * @param callNumber the id that the caller chose, which is returned with the outcome
   * @param deadline when the call must end, on the client's clock
   */
  PendingCall(long ordinal, long callNumber, ClientCall clientCall, long deadline) {
    this.ordinal = ordinal;
    this.callNumber = callNumber;
    this.clientCall = clientCall;
    this.deadlineNanos = deadline;
  }

  long ordinal() {
    return ordinal;
  }

  long callNumber() {
    return callNumber;
  }

  ClientCall clientCall() {
    return clientCall;
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  /** Whether a follower may serve this call. */
  boolean allowsAnyServer() {
    return clientCall instanceof ClientCall.Read read && read.allowsFollower();
  }

  boolean needsSession() {
    return clientCall instanceof ClientCall.Change && session.isEmpty();
  }

  /** Assigns a session and a sequence number, which all attempts use. */
  void joinSession(ActiveSession current) {
    Assertion.that(needsSession(), "a change must have only one sequence number");
    session = Optional.of(current);
    sequence = current.allocateSequenceNumber();
  }

  boolean isInSession(ActiveSession other) {
    return session.isPresent() && session.get() == other;
  }

  /**
   * Removes the call from its expired session. Allowed only if every attempt certainly had no
   * effect.
   */
  void leaveSession() {
    Assertion.that(!inDoubt, "a change that may have taken effect must stay in its session");
    releaseSequenceNumber();
    session = Optional.empty();
  }

  /** Releases the sequence number, because no further attempt will use it. */
  void releaseSequenceNumber() {
    session.ifPresent(current -> current.release(sequence));
  }

  ClientRequest toRequest(long id) {
    return switch (clientCall) {
      case ClientCall.Read read -> new ClientRequest.Read(id, read.query(), read.allowsFollower());
      case ClientCall.Administer administer ->
          new ClientRequest.Administer(id, administer.request());
      case ClientCall.OpenSession() -> new ClientRequest.Propose(id, new Command.OpenSession());
      case ClientCall.Change change -> {
        ActiveSession current = session.orElseThrow();
        yield new ClientRequest.Propose(
            id,
            new Command.InSession(
                current.id(), sequence, current.acknowledgedUpTo(), change.change()));
      }
    };
  }

  /** Records that an attempt may have executed, with an unknown result. */
  void markInDoubt() {
    inDoubt = true;
  }

  /** Whether an attempt may have been executed. */
  boolean isInDoubt() {
    return inDoubt;
  }

  /** Whether the call may have changed user-visible state; never true for a read. */
  boolean mayHaveChangedState() {
    return switch (clientCall) {
      case ClientCall.Read read -> false;
      case ClientCall.OpenSession open -> false;
      case ClientCall.Change change -> inDoubt;
      case ClientCall.Administer(ClusterAdminRequest request) ->
          inDoubt && !(request instanceof ClusterAdminRequest.Members);
    };
  }

  /**
   * Whether a retry could apply the call twice. Only a leadership transfer without a target has
   * that risk.
   */
  boolean isUnsafeToRetry() {
    return mayHaveChangedState()
        && clientCall instanceof ClientCall.Administer(ClusterAdminRequest.Transfer transfer)
        && transfer.target().isEmpty();
  }

  void recordFailure(String why) {
    lastFailure = why;
  }

  /** Why the call has no result yet, in a few words. */
  String lastFailure() {
    return lastFailure;
  }
}
