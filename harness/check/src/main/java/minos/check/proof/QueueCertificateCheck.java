package minos.check.proof;

import static minos.check.proof.CertificateCheck.CONFIRMED;
import static minos.check.proof.CertificateCheck.errorUnless;
import static minos.check.proof.CollectionCertificateCheck.addedValue;
import static minos.check.proof.RealTimeOrder.completedAt;
import static minos.check.proof.RealTimeOrder.invokedAt;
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
 * Verifies certificates (proofs of violations) about queues and stacks with unique values. Each
 * check returns why the certificate is wrong; empty if it holds. A value is definitely present from
 * the return of its add until its earliest possible removal begins.
 */
record QueueCertificateCheck(OperationEffects effects, List<Operation> history) {
  private static final Set<String> REMOVALS = Set.of("dequeue", "pop");

  Optional<String> check(Certificate.Overtaken certificate) {
    Object value = addedValue(certificate.enqueue());
    if (!(effects.model() instanceof FifoQueue)
        || !isOnlyAddOfItsValue(certificate.enqueue())
        || !effects.observed(certificate.dequeue(), value)) {
      return Optional.of("The value may have been enqueued or dequeued by another operation.");
    }
    long dequeueCompletion = completedAt(certificate.dequeue());
    long earlierValuesWithoutDequeue = 0;
    for (Operation enqueue : Set.copyOf(certificate.earlierEnqueues())) {
      if (!isOnlyAddOfItsValue(enqueue) || !precedes(enqueue, certificate.enqueue())) {
        return Optional.of("The values ahead may not have been enqueued earlier.");
      }
      Optional<Operation> removal = removalOf(addedValue(enqueue));
      if (removal.isPresent() && invokedAt(removal.get()) > dequeueCompletion) {
        return CONFIRMED;
      }
      if (removal.isEmpty()) {
        earlierValuesWithoutDequeue++;
      }
    }
    long indeterminateDequeues =
        removals()
            .filter(dequeue -> !dequeue.isOk() && invokedAt(dequeue) < dequeueCompletion)
            .count();
    return errorUnless(
        earlierValuesWithoutDequeue > indeterminateDequeues,
        "All values ahead may have been dequeued in time.");
  }

  Optional<String> check(Certificate.NeverEmpty certificate) {
    if (removals().noneMatch(certificate.dequeue()::equals)
        || !certificate.dequeue().isOk()
        || certificate.dequeue().result() != null) {
      return Optional.of("The operation did not find the object empty.");
    }
    List<Operation> adds =
        certificate.addsAndRemovals().stream()
            .filter(operation -> operation.argument() != null)
            .toList();
    return errorUnless(
        isNeverEmpty(adds, invokedAt(certificate.dequeue()), completedAt(certificate.dequeue())),
        "The object may have been empty for a moment.");
  }

  Optional<String> check(Certificate.NotSmallest certificate) {
    if (!(effects.model() instanceof PriorityQueue)
        || !(certificate.dequeue().result() instanceof Long dequeued)) {
      return Optional.of("The dequeue returned no number.");
    }
    List<Operation> smaller =
        certificate.addsAndRemovals().stream()
            .filter(add -> add.argument() instanceof Long value && value < dequeued)
            .toList();
    long enqueuedAt =
        history.stream()
            .filter(operation -> effects.mayHaveAdded(operation, dequeued))
            .mapToLong(RealTimeOrder::invokedAt)
            .min()
            .orElse(0);
    long from = Math.max(enqueuedAt, invokedAt(certificate.dequeue()));
    return errorUnless(
        isNeverEmpty(smaller, from, completedAt(certificate.dequeue())),
        "For a moment, there may have been no smaller value in the queue.");
  }

  Optional<String> check(Certificate.PoppedFromBelow certificate) {
    if (!(effects.model() instanceof Stack)
        || certificate.pushes().isEmpty()
        || !certificate.pushes().stream()
            .allMatch(push -> push.isOk() && isOnlyAddOfItsValue(push))) {
      return Optional.of("The values may have been pushed by other operations.");
    }
    long from =
        certificate.pushes().stream().mapToLong(RealTimeOrder::completedAt).min().orElseThrow();
    long to = certificate.pushes().stream().mapToLong(this::earliestRemoval).max().orElseThrow();
    if (!isNeverEmpty(certificate.pushes(), from, to)) {
      return Optional.of("The stack may have been empty for a moment.");
    }
    return errorUnless(
        certificate.pushes().stream().noneMatch(push -> mayBePresentThroughout(push, from, to)),
        "One of the values may have been at the bottom all the time.");
  }

  private boolean mayBePresentThroughout(Operation push, long from, long to) {
    return invokedAt(push) < from
        && removalOf(addedValue(push)).map(pop -> completedAt(pop) > to).orElse(true);
  }

  /** All removals that did not fail. */
  private Stream<Operation> removals() {
    return history.stream()
        .filter(operation -> REMOVALS.contains(operation.f()) && !operation.isFailed());
  }

  /** The first completed removal that returned the value. */
  private Optional<Operation> removalOf(Object value) {
    return removals()
        .filter(removal -> effects.observed(removal, value))
        .min(Comparator.comparingLong(RealTimeOrder::completedAt));
  }

  /** Whether no other operation can have added the same value. */
  private boolean isOnlyAddOfItsValue(Operation add) {
    long addCount =
        history.stream()
            .filter(operation -> effects.mayHaveAdded(operation, addedValue(add)))
            .count();
    return addCount == 1 && effects.mayHaveAdded(add, addedValue(add));
  }

  /** The earliest event at which the value may have been removed. */
  private long earliestRemoval(Operation add) {
    return removalOf(addedValue(add))
        .map(RealTimeOrder::invokedAt)
        .orElseGet(() ->
            removals()
                .filter(removal -> !removal.isOk())
                .mapToLong(RealTimeOrder::invokedAt)
                .min()
                .orElse(RealTimeOrder.NEVER));
  }

  /**
   * Whether at least one of the values was certainly present at every moment between two events.
   */
  private boolean isNeverEmpty(List<Operation> adds, long from, long to) {
    long coveredUntil = from;
    for (Operation add :
        adds.stream().sorted(Comparator.comparingLong(RealTimeOrder::completedAt)).toList()) {
      if (completedAt(add) <= coveredUntil && isOnlyAddOfItsValue(add)) {
        coveredUntil = Math.max(coveredUntil, earliestRemoval(add));
      }
    }
    return coveredUntil >= to;
  }
}
