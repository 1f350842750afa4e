package minos.client;

import java.util.Optional;
import minos.kv.Command;
import minos.raft.Assertion;

/**
 * A call without an outcome yet: its session, its sequence number, and whether an attempt may have
 * taken effect.
 */
final class PendingCall {
  private final long order;
  private final long call;
  private final ClientCall kind;
  private final long deadline;
  private Optional<SessionSequence> session = Optional.empty();
  private long sequence;
  private boolean inDoubt;
  private String lastFailure = "no answer";

  /**
   * @param order position among all calls
   * @param call the user's number for it
   * @param deadline when it must end, on the client's clock
   */
  PendingCall(long order, long call, ClientCall kind, long deadline) {
    this.order = order;
    this.call = call;
    this.kind = kind;
    this.deadline = deadline;
  }

  long order() {
    return order;
  }

  long call() {
    return call;
  }

  ClientCall kind() {
    return kind;
  }

  long deadline() {
    return deadline;
  }

  /** Whether any server may answer it. */
  boolean isForAnyServer() {
    return kind instanceof ClientCall.Ask ask && ask.anywhere();
  }

  boolean needsSession() {
    return kind instanceof ClientCall.Change && session.isEmpty();
  }

  /** Assigns a session and a sequence number, which all attempts use. */
  void enter(SessionSequence opened) {
    Assertion.that(needsSession(), "a change must have only one sequence number");
    session = Optional.of(opened);
    sequence = opened.takeNumber();
  }

  boolean isIn(SessionSequence other) {
    return session.filter(own -> own == other).isPresent();
  }

  /**
   * Removes the call from its session, which has expired. The call may use another session only if
   * no attempt may have taken effect.
   */
  void leaveSession() {
    Assertion.that(!inDoubt, "a change that may have taken effect must stay in its session");
    settle();
    session = Optional.empty();
  }

  /** Releases the sequence number, because no further attempt will use it. */
  void settle() {
    session.ifPresent(opened -> opened.settle(sequence));
  }

  ClientRequest request(long id) {
    return switch (kind) {
      case ClientCall.Ask ask -> new ClientRequest.Read(id, ask.query(), ask.anywhere());
      case ClientCall.Administer administer ->
          new ClientRequest.Administer(id, administer.request());
      case ClientCall.Open() -> new ClientRequest.Propose(id, new Command.OpenSession());
      case ClientCall.Change change -> {
        SessionSequence opened = session.orElseThrow();
        yield new ClientRequest.Propose(
            id,
            new Command.InSession(opened.id(), sequence, opened.acknowledged(), change.change()));
      }
    };
  }

  /** Records that an attempt was sent whose result will never be known. */
  void markInDoubt() {
    inDoubt = true;
  }

  /** Whether an attempt may have been executed. */
  boolean isInDoubt() {
    return inDoubt;
  }

  /** Whether the outcome is unknown to the user, because an attempt may have been executed. */
  boolean isUnknown() {
    return switch (kind) {
      case ClientCall.Ask ask -> false;
      case ClientCall.Open open -> false;
      case ClientCall.Change change -> inDoubt;
      case ClientCall.Administer(ClusterAdminRequest request) ->
          inDoubt && !(request instanceof ClusterAdminRequest.Members);
    };
  }

  /** Whether a retry could take effect again, as for a leadership transfer without a target. */
  boolean mustNotBeRepeated() {
    return isUnknown()
        && kind instanceof ClientCall.Administer(ClusterAdminRequest.Transfer transfer)
        && transfer.target().isEmpty();
  }

  void failedBecause(String why) {
    lastFailure = why;
  }

  /** Why the call has no result yet, in a few words. */
  String lastFailure() {
    return lastFailure;
  }
}
