package minos.check.proof;

import static minos.check.proof.CertificateCheck.CONFIRMED;
import static minos.check.proof.CertificateCheck.unless;
import static minos.check.proof.CollectionCertificateCheck.value;
import static minos.check.proof.RealTimeOrder.began;
import static minos.check.proof.RealTimeOrder.ended;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.history.Operation;
import minos.model.FifoQueue;
import minos.model.PriorityQueue;
import minos.model.Stack;

/**
 * Checks certificates about queues and stacks into which no value is put twice. A value was
 * certainly inside from the return of the operation that put it in, until an operation began that
 * took it or may have done so.
 */
record QueueCertificateCheck(OperationEffects contents, List<Operation> history) {
  private static final Set<String> TAKES = Set.of("dequeue", "pop");

  Optional<String> check(Certificate.Overtaken it) {
    Object value = value(it.enqueue());
    if (!(contents.model() instanceof FifoQueue)
        || !isOnlyPut(it.enqueue())
        || !contents.found(it.dequeue(), value)) {
      return Optional.of("The value may have been enqueued or dequeued by another operation.");
    }
    long end = ended(it.dequeue());
    long unseen = 0;
    for (Operation enqueue : Set.copyOf(it.ahead())) {
      if (!isOnlyPut(enqueue) || !precedes(enqueue, it.enqueue())) {
        return Optional.of("The values ahead may not have been enqueued earlier.");
      }
      Optional<Operation> taker = taker(value(enqueue));
      if (taker.isPresent() && began(taker.get()) > end) {
        return CONFIRMED;
      }
      unseen += taker.isPresent() ? 0 : 1;
    }
    long unknown = takes().filter(dequeue -> !dequeue.isOk() && began(dequeue) < end).count();
    return unless(unseen > unknown, "All values ahead may have been dequeued in time.");
  }

  Optional<String> check(Certificate.NeverEmpty it) {
    if (takes().noneMatch(it.dequeue()::equals)
        || !it.dequeue().isOk()
        || it.dequeue().result() != null) {
      return Optional.of("The operation did not find the object empty.");
    }
    List<Operation> puts =
        it.inside().stream().filter(operation -> operation.invocation().value() != null).toList();
    return unless(
        covers(puts, began(it.dequeue()), ended(it.dequeue())),
        "The object may have been empty for a moment.");
  }

  Optional<String> check(Certificate.NotSmallest it) {
    if (!(contents.model() instanceof PriorityQueue)
        || !(it.dequeue().result() instanceof Long found)) {
      return Optional.of("The dequeue returned no number.");
    }
    List<Operation> smaller =
        it.inside().stream()
            .filter(put -> put.invocation().value() instanceof Long value && value < found)
            .toList();
    long enqueued =
        history.stream()
            .filter(operation -> contents.mayPut(operation, found))
            .mapToLong(RealTimeOrder::began)
            .min()
            .orElse(0);
    long from = Math.max(enqueued, began(it.dequeue()));
    return unless(
        covers(smaller, from, ended(it.dequeue())),
        "For a moment, there may have been no smaller value in the queue.");
  }

  Optional<String> check(Certificate.PoppedFromBelow it) {
    if (!(contents.model() instanceof Stack)
        || it.pushes().isEmpty()
        || !it.pushes().stream().allMatch(push -> push.isOk() && isOnlyPut(push))) {
      return Optional.of("The values may have been pushed by other operations.");
    }
    long from = it.pushes().stream().mapToLong(RealTimeOrder::ended).min().orElseThrow();
    long to = it.pushes().stream().mapToLong(this::end).max().orElseThrow();
    if (!covers(it.pushes(), from, to)) {
      return Optional.of("The stack may have been empty for a moment.");
    }
    return unless(
        it.pushes().stream()
            .noneMatch(push ->
                began(push) < from && taker(value(push)).map(pop -> ended(pop) > to).orElse(true)),
        "One of the values may have been at the bottom all the time.");
  }

  /** All operations that took a value out, or may have done so. */
  private Stream<Operation> takes() {
    return history.stream()
        .filter(operation -> TAKES.contains(operation.f()) && !operation.isFailed());
  }

  /** The operation that certainly took the value; if there are several, the first to return. */
  private Optional<Operation> taker(Object value) {
    return takes()
        .filter(take -> contents.found(take, value))
        .min(Comparator.comparingLong(RealTimeOrder::ended));
  }

  /** Whether no other operation can have put in the same value. */
  private boolean isOnlyPut(Operation put) {
    return history.stream().filter(operation -> contents.mayPut(operation, value(put))).count() == 1
        && contents.mayPut(put, value(put));
  }

  /** The first event at which the value may have left. */
  private long end(Operation put) {
    return taker(value(put))
        .map(RealTimeOrder::began)
        .orElseGet(() ->
            takes()
                .filter(take -> !take.isOk())
                .mapToLong(RealTimeOrder::began)
                .min()
                .orElse(RealTimeOrder.NEVER));
  }

  /** Whether some of the values was certainly inside at every moment between two events. */
  private boolean covers(List<Operation> puts, long from, long to) {
    long covered = from;
    for (Operation put :
        puts.stream().sorted(Comparator.comparingLong(RealTimeOrder::ended)).toList()) {
      if (ended(put) <= covered && isOnlyPut(put)) {
        covered = Math.max(covered, end(put));
      }
    }
    return covered >= to;
  }
}
