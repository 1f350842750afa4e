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
 * Searches depth-first for a sequentially consistent order. Legal reads are appended immediately;
 * updates are tried in completion order. Dead ends are cached. The search is exhaustive, but slow
 * if a wrong choice surfaces many steps later.
 */
final class InterleavingSearch<S> {
  private static final int BYTES_PER_CONFIGURATION = 80;

  /** The result of the search. */
  enum Outcome {
    FOUND,
    /** No order exists. */
    NO_ORDER,
    /** The search ran out of steps or memory. */
    STOPPED
  }

  /**
   * An ok operation that cannot come next.
   *
   * @param state a description of its object's state
   */
  record BlockedOperation(int operation, String state) {}

  /**
   * A configuration (each process's progress and each object's state), and the processes whose
   * updates remain to be tried from it.
   *
   * @param orderLength the length of the order at this configuration
   */
  private record Branch(
      int orderLength, Interleaving.Fingerprint fingerprint, Deque<Integer> untriedProcesses) {}

  private final OperationsByProcess<S> history;
  private final Interleaving<S> order;
  private final long memoryBytes;

  private final Deque<Branch> path = new ArrayDeque<>();
  private final Set<Interleaving.Fingerprint> deadEnds = new HashSet<>();
  private int maxOkCount = -1;
  private List<BlockedOperation> blocked = List.of();
  private long configurationCount;

  InterleavingSearch(OperationsByProcess<S> history, long memoryBytes) {
    this.history = history;
    this.memoryBytes = memoryBytes;
    order = new Interleaving<>(history);

    pushBranch();
  }

  /** Continues the search for at most the given number of steps. */
  Outcome run(int steps) {
    for (int step = 0; !path.isEmpty() && order.okCount() < history.okCount(); step++) {
      if (step == steps || isOutOfMemory()) {
        return Outcome.STOPPED;
      }
      configurationCount++;
      Branch branch = path.getFirst();
      order.undoToLength(branch.orderLength());
      if (!branch.untriedProcesses().isEmpty()) {
        order.appendNextOperationOf(branch.untriedProcesses().removeFirst());
        pushBranch();
        continue;
      }
      // A dead end: remember the longest one for the report, and backtrack.
      if (order.okCount() > maxOkCount) {
        maxOkCount = order.okCount();
        blocked =
            Arrays.stream(order.nextOkOperations())
                .mapToObj(next -> new BlockedOperation(next, order.describeState(next)))
                .toList();
      }

      deadEnds.add(path.pop().fingerprint());
    }
    return path.isEmpty() ? Outcome.NO_ORDER : Outcome.FOUND;
  }

  private void pushBranch() {
    order.addLegalReads();
    if (!deadEnds.contains(order.fingerprint())) {
      Deque<Integer> candidateProcesses = new ArrayDeque<>();
      IntStream.range(0, history.operationsOfEachProcess().size())
          .filter(process -> isWorthTrying(order.nextOperationOf(process)))
          .boxed()
          .sorted(
              Comparator.comparingInt(
                  process -> history.completedAt(order.nextOperationOf(process))))
          .forEach(candidateProcesses::add);
      path.push(new Branch(order.size(), order.fingerprint(), candidateProcesses));
    }
  }

  /** Whether the update is legal, and does not destroy for good a value that a read still needs. */
  private boolean isWorthTrying(int update) {
    return order.isLegalNext(update) && order.delayCausedBy(update) != Interleaving.FOREVER;
  }

  boolean isOutOfMemory() {
    return (long) deadEnds.size() * BYTES_PER_CONFIGURATION + order.estimatedBytes() > memoryBytes;
  }

  long configurationCount() {
    return configurationCount;
  }

  /** The most ok operations in any legal prefix found. */
  int maxOkCount() {
    return Math.max(maxOkCount, order.okCount());
  }

  /** For the longest order that was found, the next ok operation of each process. */
  List<BlockedOperation> blockedOperations() {
    return blocked;
  }
}
