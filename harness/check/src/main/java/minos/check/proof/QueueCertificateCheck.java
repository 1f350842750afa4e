package minos.check.proof;

import static minos.check.proof.CertificateCheck.CONFIRMED;
import static minos.check.proof.CertificateCheck.unless;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.history.Operation;
import minos.model.FifoQueue;
import minos.model.PriorityQueue;

/** Checks certificates about queues into which no value is put twice. */
record QueueCertificateCheck(OperationEffects contents, List<Operation> history) {

  Optional<String> check(Certificate.Overtaken it) {
    Object value = CertainPresence.value(it.enqueue());
    if (!(contents.model() instanceof FifoQueue)
        || !stay().isOnlyPut(it.enqueue())
        || !contents.found(it.dequeue(), value)) {
      return Optional.of("The value may have been enqueued or dequeued by another operation.");
    }
    long end = RealTimeOrder.ended(it.dequeue());
    long unseen = 0;
    for (Operation enqueue : Set.copyOf(it.ahead())) {
      if (!stay().isOnlyPut(enqueue) || !RealTimeOrder.precedes(enqueue, it.enqueue())) {
        return Optional.of("The values ahead may not have been enqueued earlier.");
      }
      Optional<Operation> taker = stay().taker(CertainPresence.value(enqueue));
      if (taker.isPresent() && RealTimeOrder.began(taker.get()) > end) {
        return CONFIRMED;
      }
      unseen += taker.isPresent() ? 0 : 1;
    }
    long unknown =
        stay()
            .takes()
            .filter(dequeue -> !dequeue.isOk() && RealTimeOrder.began(dequeue) < end)
            .count();
    return unless(unseen > unknown, "All values ahead may have been dequeued in time.");
  }

  Optional<String> check(Certificate.NeverEmpty it) {
    if (stay().takes().noneMatch(it.dequeue()::equals)
        || !it.dequeue().isOk()
        || OperationEffects.result(it.dequeue()) != null) {
      return Optional.of("The operation did not find the object empty.");
    }
    List<Operation> puts =
        it.inside().stream().filter(operation -> operation.invocation().value() != null).toList();
    return unless(
        stay().covers(puts, RealTimeOrder.began(it.dequeue()), RealTimeOrder.ended(it.dequeue())),
        "The object may have been empty for a moment.");
  }

  Optional<String> check(Certificate.NotSmallest it) {
    if (!(contents.model() instanceof PriorityQueue)
        || !(OperationEffects.result(it.dequeue()) instanceof Long found)) {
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
    long from = Math.max(enqueued, RealTimeOrder.began(it.dequeue()));
    return unless(
        stay().covers(smaller, from, RealTimeOrder.ended(it.dequeue())),
        "For a moment, there may have been no smaller value in the queue.");
  }

  private CertainPresence stay() {
    return new CertainPresence(contents, history);
  }
}
