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
  private record Waiting(EntryId entry, long request) {}

  private final Deque<Waiting> waiting = new ArrayDeque<>();

  void add(EntryId entry, long request) {
    Assertion.that(
        waiting.isEmpty() || waiting.getLast().entry().index() < entry.index(),
        "proposals must be in log order");
    waiting.addLast(new Waiting(entry, request));
  }

  /** Removes and returns the request that created this entry (same term and index), if any. */
  OptionalLong removeRequestFor(EntryId applied) {
    if (waiting.isEmpty() || !waiting.getFirst().entry().equals(applied)) {
      Assertion.that(
          waiting.isEmpty() || waiting.getFirst().entry().index() > applied.index(),
          "a proposal must be applied at its own index");
      return OptionalLong.empty();
    }
    return OptionalLong.of(waiting.removeFirst().request());
  }

  void giveUpAll(LongConsumer giveUp) {
    while (!waiting.isEmpty()) {
      giveUp.accept(waiting.removeFirst().request());
    }
  }
}
