package minos.check.proof;

import static minos.check.proof.CertificateCheck.CONFIRMED;
import static minos.check.proof.CertificateCheck.objectUnless;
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
 * Checks certificates about queues and stacks to which no value is added twice. A value was
 * certainly present from the return of its addition until the invocation of an operation that
 * removed it or may have done so.
 */
record QueueCertificateCheck(OperationEffects effects, List<Operation> history) {
  private static final Set<String> REMOVALS = Set.of("dequeue", "pop");

  Optional<String> check(Certificate.Overtaken certificate) {
    Object value = value(certificate.enqueue());
    if (!(effects.model() instanceof FifoQueue)
        || !isOnlyPut(certificate.enqueue())
        || !effects.observed(certificate.dequeue(), value)) {
      return Optional.of("The value may have been enqueued or dequeued by another operation.");
    }
    long end = ended(certificate.dequeue());
    long neverDequeued = 0;
    for (Operation enqueue : Set.copyOf(certificate.ahead())) {
      if (!isOnlyPut(enqueue) || !precedes(enqueue, certificate.enqueue())) {
        return Optional.of("The values ahead may not have been enqueued earlier.");
      }
      Optional<Operation> remover = remover(value(enqueue));
      if (remover.isPresent() && began(remover.get()) > end) {
        return CONFIRMED;
      }
      neverDequeued += remover.isPresent() ? 0 : 1;
    }
    long unknownDequeues =
        removals().filter(dequeue -> !dequeue.isOk() && began(dequeue) < end).count();
    return objectUnless(
        neverDequeued > unknownDequeues, "All values ahead may have been dequeued in time.");
  }

  Optional<String> check(Certificate.NeverEmpty certificate) {
    if (removals().noneMatch(certificate.dequeue()::equals)
        || !certificate.dequeue().isOk()
        || certificate.dequeue().result() != null) {
      return Optional.of("The operation did not find the object empty.");
    }
    List<Operation> puts =
        certificate.inside().stream()
            .filter(operation -> operation.invocation().value() != null)
            .toList();
    return objectUnless(
        isNeverEmpty(puts, began(certificate.dequeue()), ended(certificate.dequeue())),
        "The object may have been empty for a moment.");
  }

  Optional<String> check(Certificate.NotSmallest certificate) {
    if (!(effects.model() instanceof PriorityQueue)
        || !(certificate.dequeue().result() instanceof Long found)) {
      return Optional.of("The dequeue returned no number.");
    }
    List<Operation> smaller =
        certificate.inside().stream()
            .filter(put -> put.invocation().value() instanceof Long value && value < found)
            .toList();
    long enqueued =
        history.stream()
            .filter(operation -> effects.mayPut(operation, found))
            .mapToLong(RealTimeOrder::began)
            .min()
            .orElse(0);
    long from = Math.max(enqueued, began(certificate.dequeue()));
    return objectUnless(
        isNeverEmpty(smaller, from, ended(certificate.dequeue())),
        "For a moment, there may have been no smaller value in the queue.");
  }

  Optional<String> check(Certificate.PoppedFromBelow certificate) {
    if (!(effects.model() instanceof Stack)
        || certificate.pushes().isEmpty()
        || !certificate.pushes().stream().allMatch(push -> push.isOk() && isOnlyPut(push))) {
      return Optional.of("The values may have been pushed by other operations.");
    }
    long from = certificate.pushes().stream().mapToLong(RealTimeOrder::ended).min().orElseThrow();
    long to = certificate.pushes().stream().mapToLong(this::earliestRemoval).max().orElseThrow();
    if (!isNeverEmpty(certificate.pushes(), from, to)) {
      return Optional.of("The stack may have been empty for a moment.");
    }
    return objectUnless(
        certificate.pushes().stream()
            .noneMatch(push ->
                began(push) < from
                    && remover(value(push)).map(pop -> ended(pop) > to).orElse(true)),
        "One of the values may have been at the bottom all the time.");
  }

  /** All operations that took a value out, or may have done so. */
  private Stream<Operation> removals() {
    return history.stream()
        .filter(operation -> REMOVALS.contains(operation.f()) && !operation.isFailed());
  }

  /** The operation that certainly took the value; if there are several, the first to return. */
  private Optional<Operation> remover(Object value) {
    return removals()
        .filter(removal -> effects.observed(removal, value))
        .min(Comparator.comparingLong(RealTimeOrder::ended));
  }

  /** Whether no other operation can have put in the same value. */
  private boolean isOnlyPut(Operation put) {
    return history.stream().filter(operation -> effects.mayPut(operation, value(put))).count() == 1
        && effects.mayPut(put, value(put));
  }

  /** The first event at which the value may have left. */
  private long earliestRemoval(Operation put) {
    return remover(value(put))
        .map(RealTimeOrder::began)
        .orElseGet(() ->
            removals()
                .filter(removal -> !removal.isOk())
                .mapToLong(RealTimeOrder::began)
                .min()
                .orElse(RealTimeOrder.NEVER));
  }

  /** Whether some of the values was certainly inside at every moment between two events. */
  private boolean isNeverEmpty(List<Operation> puts, long from, long to) {
    long covered = from;
    for (Operation put :
        puts.stream().sorted(Comparator.comparingLong(RealTimeOrder::ended)).toList()) {
      if (ended(put) <= covered && isOnlyPut(put)) {
        covered = Math.max(covered, earliestRemoval(put));
      }
    }
    return covered >= to;
  }
}
