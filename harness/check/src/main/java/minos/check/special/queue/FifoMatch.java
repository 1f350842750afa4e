package minos.check.special.queue;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.proof.Certificate;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.SpecializedAlgorithm.Contradiction;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;
import minos.history.Operation;

/**
 * The values of a FIFO queue up to an event, with the dequeues of unknown outcome matched as {@link
 * FifoQueueAlgorithm} explains. Finds and explains the contradictions among them.
 *
 * @param unseen values that no dequeue returned, by the returns of their enqueues
 * @param pending dequeues of unknown outcome, in order of invocation
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record FifoMatch(
    Calls calls, DistinctValueCalls all, ValueLifetimes lives, int[] unseen, int[] pending) {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  /**
   * @param last the rank of the last visible event
   */
  static FifoMatch of(DistinctValueCalls all, int last) {
    Calls calls = all.calls();
    ValueLifetimes lives = new ValueLifetimes(all, last);
    int[] unseen = Indices.sorted(lives.neverTaken(), lives::putEnded);
    int[] pending =
        Indices.where(
            calls.size(),
            call ->
                lives.ended(call) == Calls.NEVER
                    && calls.invoked()[call] <= last
                    && !all.puts().get(call));
    for (int i = 0; i < Math.min(unseen.length, pending.length); i++) {
      lives.assume(unseen[i], pending[i]);
    }
    return new FifoMatch(calls, all, lives, unseen, pending);
  }

  FifoMatch upTo(int last) {
    return last + 1 == lives.end() ? this : of(all, last);
  }

  Optional<Contradiction> contradiction() {
    return lives.contradiction().or(this::overtaken).or(this::neverEmpty);
  }

  /**
   * For each moment between two events, the latest moment up to then at which the queue can have
   * been empty.
   */
  int[] lastFree() {
    int[] inside = lives.inside(lives.values(lives::isCertainlyInside));
    int[] lastFree = new int[inside.length];
    int free = NONE;
    for (int moment = 0; moment < inside.length; moment++) {
      free = inside[moment] == 0 ? moment : free;
      lastFree[moment] = free;
    }
    return lastFree;
  }

  /** Compares each value, at its enqueue, with the value in the queue that is dequeued last. */
  private Optional<Contradiction> overtaken() {
    int slowest = NONE;
    for (int rank = 0; rank < lives.end(); rank++) {
      int call = calls.events()[rank] >> 1;
      if (all.puts().get(call)) {
        int value = all.value()[call];
        if ((calls.events()[rank] & 1) == 1) {
          slowest = slower(slowest, value);
        } else if (slowest != NONE && lives.takeEnded(value) < lives.takeBegan(slowest)) {
          return Optional.of(overtaken(slowest, value));
        }
      }
    }
    return Optional.empty();
  }

  /** The value whose dequeue began later; the first one may be {@link #NONE}. */
  private int slower(int known, int value) {
    return known == NONE || lives.takeBegan(value) > lives.takeBegan(known) ? value : known;
  }

  /**
   * Creates the contradiction that one value was enqueued before another, but dequeued after it.
   */
  private Contradiction overtaken(int first, int second) {
    BitSet core = new BitSet();
    addInside(core, first, lives.takeEnded(second));
    boolean cameOut = lives.takeEnded(first) != Calls.NEVER;
    Certificate overtaken =
        new Certificate.Overtaken(
            calls.operation(lives.put(second)),
            calls.operation(lives.take(second)),
            sources(core, true),
            cameOut ? List.of() : sources(core, false),
            cameOut ? Optional.of(calls.operation(lives.take(first))) : Optional.empty());
    core.set(lives.put(second));
    core.set(lives.take(second));
    return new Contradiction(core, overtaken);
  }

  private List<Operation> sources(BitSet some, boolean put) {
    return some.stream()
        .filter(call -> all.puts().get(call) == put)
        .mapToObj(calls::operation)
        .toList();
  }

  /** Adds the calls that show how long a value was in the queue, up to an event. */
  private void addInside(BitSet core, int value, int until) {
    core.set(lives.put(value));
    if (lives.takeEnded(value) != Calls.NEVER) {
      core.set(lives.take(value));
      return;
    }
    for (int i = 0; i < pending.length && calls.invoked()[pending[i]] < until; i++) {
      core.set(pending[i]);
    }
    for (int i = 0; pending.length > 0 && unseen[i] != value; i++) {
      core.set(lives.put(unseen[i]));
    }
  }

  /** Looks for a dequeue that found the queue empty although it never was during that dequeue. */
  private Optional<Contradiction> neverEmpty() {
    int[] lastFree = lastFree();
    return IntStream.of(lives.emptyTakes())
        .filter(call -> lastFree[lives.ended(call) - 1] < calls.invoked()[call])
        .boxed()
        .findFirst()
        .map(this::filled);
  }

  /** Creates the contradiction that some value was in the queue at every moment of a dequeue. */
  private Contradiction filled(int call) {
    BitSet core = new BitSet();
    for (int moment = calls.invoked()[call]; moment < lives.ended(call); ) {
      int longest = longestInside(moment);
      addInside(core, longest, lives.ended(call));
      moment = lives.takeBegan(longest);
    }
    List<Operation> inside = calls.operations(core);
    core.set(call);
    if (pending.length == 0 || calls.invoked()[pending[0]] > lives.ended(call)) {
      return new Contradiction(core, new Certificate.NeverEmpty(calls.operation(call), inside));
    }
    int lastReturn =
        core.stream().map(lives::ended).filter(rank -> rank != Calls.NEVER).max().orElseThrow();
    return Contradiction.noOrder(calls, core, calls.events()[lastReturn] >> 1);
  }

  /** The value that is in the queue at a moment and stays longest. */
  private int longestInside(int moment) {
    int[] inside =
        lives.values(value -> lives.putEnded(value) <= moment && lives.isCertainlyInside(value));
    return IntStream.of(inside).reduce(NONE, this::slower);
  }
}
