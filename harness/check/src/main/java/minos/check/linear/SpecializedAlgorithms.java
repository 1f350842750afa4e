package minos.check.linear;

import java.util.Optional;
import minos.check.calls.CallsByObject;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.collection.AppendOnlyListAlgorithm;
import minos.check.special.collection.GrowOnlySetAlgorithm;
import minos.check.special.counter.FixedIncrementCounterAlgorithm;
import minos.check.special.queue.FifoQueueAlgorithm;
import minos.check.special.stack.PriorityQueueAlgorithm;
import minos.check.special.stack.StackAlgorithm;
import minos.model.Counter;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import minos.model.PriorityQueue;
import minos.model.Stack;

/** Chooses the fastest algorithm for a model and the calls on an object. */
public final class SpecializedAlgorithms {
  private SpecializedAlgorithms() {}

  /** Returns the algorithm; empty if there is none, or if the calls do not meet its conditions. */
  public static Optional<SpecializedAlgorithm> of(CallsByObject layout, int key) {
    return switch (layout.model()) {
      case FifoQueue queue -> FifoQueueAlgorithm.of(layout.callsWithoutUnknown(key, ""));
      case Stack stack -> StackAlgorithm.of(layout.callsWithoutUnknown(key, ""));
      case PriorityQueue queue -> PriorityQueueAlgorithm.of(layout.callsWithoutUnknown(key, ""));
      case GrowOnlySet set -> GrowOnlySetAlgorithm.of(layout.callsWithoutUnknown(key, "read"));
      case ListAppend list -> AppendOnlyListAlgorithm.of(layout.callsWithoutUnknown(key, "read"));
      case Counter counter ->
          FixedIncrementCounterAlgorithm.of(
              layout.callsWithoutUnknown(key, "read"), counter.initialCount());
      default -> Optional.empty();
    };
  }
}
