package minos.check.linear;

import java.util.Optional;
import java.util.function.Function;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.GrowingCollectionAlgorithm;
import minos.check.special.counter.FixedIncrementCounterAlgorithm;
import minos.check.special.queue.FifoQueueAlgorithm;
import minos.check.special.stack.PriorityQueueAlgorithm;
import minos.check.special.stack.StackAlgorithm;
import minos.model.Counter;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import minos.model.Model;
import minos.model.PriorityQueue;
import minos.model.Stack;

/** Chooses the fastest algorithm for a model and the calls on an object. */
public final class SpecializedAlgorithms {
  /** Matches no operation name. For queues and stacks, which have no reads to omit. */
  private static final String NO_READ_OPERATION = "";

  private SpecializedAlgorithms() {}

  /** Returns the algorithm; empty if there is none, or if the calls do not meet its conditions. */
  public static Optional<SpecializedAlgorithm> of(CallsByObject callsByObject, int key) {
    return factoryFor(callsByObject.model()).flatMap(factory -> factory.create(callsByObject, key));
  }

  /** Whether the model has a specialized algorithm; it may not apply to every history. */
  public static boolean existsFor(Model<?> model) {
    return factoryFor(model).isPresent();
  }

  private interface Factory {
    Optional<SpecializedAlgorithm> create(CallsByObject callsByObject, int key);
  }

  private static Optional<Factory> factoryFor(Model<?> model) {
    return switch (model) {
      case FifoQueue queue -> withoutCrashedReads(NO_READ_OPERATION, FifoQueueAlgorithm::of);
      case Stack stack -> withoutCrashedReads(NO_READ_OPERATION, StackAlgorithm::of);
      case PriorityQueue queue ->
          withoutCrashedReads(NO_READ_OPERATION, PriorityQueueAlgorithm::of);
      case GrowOnlySet set -> withoutCrashedReads("read", GrowingCollectionAlgorithm::ofSet);
      case ListAppend list -> withoutCrashedReads("read", GrowingCollectionAlgorithm::ofList);
      case Counter counter ->
          withoutCrashedReads(
              "read", calls -> FixedIncrementCounterAlgorithm.of(calls, counter.initialCount()));
      default -> Optional.empty();
    };
  }

  /** A factory that gives the algorithm all calls except crashed reads (of unknown outcome). */
  private static Optional<Factory> withoutCrashedReads(
      String readName, Function<Calls, Optional<SpecializedAlgorithm>> algorithm) {
    return Optional.of(
        (callsByObject, key) -> algorithm.apply(callsByObject.withoutCrashedReads(key, readName)));
  }
}
