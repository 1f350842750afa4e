package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * The commands that a leader has appended in its term but not applied yet, each with the client
 * request that waits for the result.
 */
final class PendingProposals {
  private record Proposal(EntryId entry, long request) {}

  private final Deque<Proposal> proposals = new ArrayDeque<>();

  void add(EntryId entry, long request) {
    Assertion.that(
        proposals.isEmpty() || proposals.getLast().entry().index() < entry.index(),
        "proposals must be in log order");
    proposals.addLast(new Proposal(entry, request));
  }

  /** Removes and returns the request that created this entry (same term and index), if any. */
  OptionalLong removeRequestFor(EntryId applied) {
    boolean isOldestProposal = !proposals.isEmpty() && proposals.getFirst().entry().equals(applied);
    if (!isOldestProposal) {
      Assertion.that(
          proposals.isEmpty() || proposals.getFirst().entry().index() > applied.index(),
          "a proposal must be applied at its own index");
      return OptionalLong.empty();
    }
    return OptionalLong.of(proposals.removeFirst().request());
  }

  void abandonAll(LongConsumer abandon) {
    while (!proposals.isEmpty()) {
      abandon.accept(proposals.removeFirst().request());
    }
  }
}
