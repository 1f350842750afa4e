package minos.check.weaker;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Searches depth-first for an order of the operations of all processes, for sequential consistency.
 * A read that fits is taken at once; of updates, the one that ended first in real time is tried
 * first. Configurations that led nowhere are not tried again. Complete, but slow to undo a choice
 * that shows as wrong only many steps later.
 */
final class InterleavingSearch<S> {
  private static final int BYTES_A_CONFIGURATION = 80;

  /** The result of the search. */
  enum Outcome {
    FOUND,
    NONE,
    STOPPED
  }

  /**
   * An ok operation that cannot come next.
   *
   * @param state of its object, in words
   */
  record Stuck(int operation, String state) {}

  /**
   * A configuration, and the processes whose updates are left to try from it.
   *
   * @param size of the order up to there
   */
  private record Branch(int size, Interleaving.Fingerprint from, Deque<Integer> processes) {}

  private final OperationsByProcess<S> programs;
  private final Interleaving<S> order;
  private final long memoryBytes;

  private final Deque<Branch> path = new ArrayDeque<>();
  private final Set<Interleaving.Fingerprint> dead = new HashSet<>();
  private int furthest = -1;
  private List<Stuck> stuck = List.of();
  private long configurations;

  InterleavingSearch(OperationsByProcess<S> programs, long memoryBytes) {
    this.programs = programs;
    this.memoryBytes = memoryBytes;
    order = new Interleaving<>(programs);

    enter();
  }

  /** Goes on for some steps. */
  Outcome run(int steps) {
    for (int step = 0; !path.isEmpty() && order.done() < programs.required(); step++) {
      if (step == steps || isOutOfMemory()) {
        return Outcome.STOPPED;
      }
      configurations++;
      Branch branch = path.getFirst();
      order.shrinkTo(branch.size());
      if (!branch.processes().isEmpty()) {
        order.add(branch.processes().removeFirst());
        enter();
        continue;
      }
      if (order.done() > furthest) {
        furthest = order.done();
        stuck =
            Arrays.stream(order.required())
                .mapToObj(next -> new Stuck(next, order.state(next)))
                .toList();
      }

      dead.add(path.pop().from());
    }
    return path.isEmpty() ? Outcome.NONE : Outcome.FOUND;
  }

  private void enter() {
    order.addReads();
    if (!dead.contains(order.fingerprint())) {
      Deque<Integer> updates = new ArrayDeque<>();
      IntStream.range(0, programs.all().size())
          .filter(process ->
              order.fits(order.next(process))
                  && order.delayCausedBy(order.next(process)) != Interleaving.FOREVER)
          .boxed()
          .sorted(Comparator.comparingInt(process -> programs.ended(order.next(process))))
          .forEach(updates::add);
      path.push(new Branch(order.size(), order.fingerprint(), updates));
    }
  }

  boolean isOutOfMemory() {
    return (long) dead.size() * BYTES_A_CONFIGURATION + order.bytes() > memoryBytes;
  }

  long configurations() {
    return configurations;
  }

  /** The largest number of ok operations that the search could put in order. */
  int furthest() {
    return Math.max(furthest, order.done());
  }

  /** For the longest order that was found, the next ok operation of each process. */
  List<Stuck> stuck() {
    return stuck;
  }
}
