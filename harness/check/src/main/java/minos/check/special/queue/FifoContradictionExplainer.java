package minos.check.special.queue;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.history.Operation;

/**
 * Explains contradictions that {@link FifoQueueAlgorithm} found in a FIFO queue.
 *
 * @param enqueue for each value, its enqueue; {@link SpecializedAlgorithm#NO_CALL} if there is none
 * @param dequeue likewise; a dequeue of unknown outcome if no other one returned the value
 * @param enqueues which calls are enqueues
 * @param unseen values that no dequeue returned, by the returns of their enqueues
 * @param pending dequeues of unknown outcome, in order of invocation
 * @param limit the rank of the last visible event
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record FifoContradictionExplainer(
    Calls calls,
    int[] enqueue,
    int[] dequeue,
    BitSet enqueues,
    int[] unseen,
    int[] pending,
    int limit) {

  /**
   * Creates the contradiction that one value was enqueued before another, but dequeued after it.
   */
  Contradiction overtaken(int first, int second) {
    BitSet core = new BitSet();
    addInside(core, first, returned(dequeue[second]));
    List<Operation> ahead = sources(core, true);
    List<Operation> open = sources(core, false);
    core.set(enqueue[second]);
    core.set(dequeue[second]);
    boolean cameOut =
        dequeue[first] != SpecializedAlgorithm.NO_CALL && returned(dequeue[first]) != Calls.NEVER;
    Certificate overtaken =
        new Certificate.Overtaken(
            calls.operation(enqueue[second]),
            calls.operation(dequeue[second]),
            ahead,
            cameOut ? List.of() : open,
            cameOut ? Optional.of(calls.operation(dequeue[first])) : Optional.empty());
    return new Contradiction(core, overtaken);
  }

  private List<Operation> sources(BitSet some, boolean put) {
    return some.stream()
        .filter(call -> enqueues.get(call) == put)
        .mapToObj(calls::operation)
        .toList();
  }

  /** Adds the calls that show how long a value was in the queue, up to an event. */
  private void addInside(BitSet core, int content, int until) {
    core.set(enqueue[content]);
    if (dequeue[content] != SpecializedAlgorithm.NO_CALL
        && returned(dequeue[content]) != Calls.NEVER) {
      core.set(dequeue[content]);
      return;
    }
    for (int i = 0; i < pending.length && invoked(pending[i]) < until; i++) {
      core.set(pending[i]);
    }
    for (int i = 0; pending.length > 0 && unseen[i] != content; i++) {
      core.set(enqueue[unseen[i]]);
    }
  }

  /**
   * Creates the contradiction that a dequeue found the queue empty, although some value was in the
   * queue at every moment of the dequeue.
   */
  Contradiction filled(int call) {
    BitSet core = new BitSet();
    core.set(call);
    int moment = invoked(call);
    while (moment < returned(call)) {
      int longest = longestInside(moment);
      addInside(core, longest, returned(call));
      moment = taken(longest);
    }
    boolean isKnown = pending.length == 0 || invoked(pending[0]) > returned(call);
    List<Operation> all = calls.operations(core);
    List<Operation> inside =
        all.stream().filter(operation -> !operation.equals(calls.operation(call))).toList();
    Certificate filled =
        isKnown
            ? new Certificate.NeverEmpty(calls.operation(call), inside)
            : new Certificate.NoOrder(all, calls.operation(lastOf(core)), List.of(), false);
    return new Contradiction(core, filled);
  }

  /** The value that is in the queue at a moment and stays longest. */
  private int longestInside(int moment) {
    int longest = SpecializedAlgorithm.NO_CALL;
    for (int content = 0; content < enqueue.length; content++) {
      if (enqueue[content] != SpecializedAlgorithm.NO_CALL
          && returned(enqueue[content]) <= moment
          && returned(enqueue[content]) < taken(content)
          && (longest == SpecializedAlgorithm.NO_CALL || taken(content) > taken(longest))) {
        longest = content;
      }
    }
    return longest;
  }

  /** The call that returned last. */
  private int lastOf(BitSet core) {
    return core.stream()
        .filter(call -> returned(call) != Calls.NEVER)
        .boxed()
        .max(Comparator.comparingInt(this::returned))
        .orElseThrow();
  }

  private int invoked(int call) {
    return calls.invoked()[call];
  }

  private int returned(int call) {
    return calls.returned()[call] <= limit ? calls.returned()[call] : Calls.NEVER;
  }

  /** When the dequeue of a value began; {@link Calls#NEVER} if there is none. */
  private int taken(int content) {
    return dequeue[content] == SpecializedAlgorithm.NO_CALL
        ? Calls.NEVER
        : invoked(dequeue[content]);
  }
}
