package minos.check.linear;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import minos.check.calls.Calls;
import minos.model.Counter;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.Model;
import minos.model.PriorityQueue;

/**
 * Formats an object's state after some calls as its model would, but without copying the state for
 * each call.
 */
final class ObjectStateText {
  private static final int SHOWN_MAX = 24;

  private ObjectStateText() {}

  /**
   * Describes the state after the given calls. Supports only models with a specialized algorithm,
   * such as counters, queues and stacks.
   *
   * @param order the call numbers, in linearization order
   */
  static String after(Model<?> model, Calls calls, int[] order) {
    if (model instanceof PriorityQueue) {
      return describeElements(model, remainingInPriorityQueue(calls, order));
    }

    ArrayDeque<Object> elements = new ArrayDeque<>();
    long counterValue = model instanceof Counter counter ? counter.initialCount() : 0;
    for (int call : order) {
      Object argument = calls.argumentValue(call);
      switch (calls.f(call)) {
        case "dequeue" -> elements.pollFirst();
        case "pop" -> elements.pollLast();
        case "read" -> {}
        default -> { // The call adds to the counter or collection.
          if (model instanceof Counter) {
            counterValue += Counter.added(calls.f(call), argument).orElse(0L);
          } else if (argument != null) {
            elements.addLast(argument);
          }
        }
      }
    }
    return model instanceof Counter
        ? Long.toString(counterValue)
        : describeElements(model, elements);
  }

  /** Returns the elements with the smallest first. */
  private static List<Long> remainingInPriorityQueue(Calls calls, int[] order) {

    Queue<Long> heap = new java.util.PriorityQueue<>();
    for (int call : order) {
      if (calls.f(call).equals("dequeue")) {
        heap.poll();
      } else if (calls.argumentValue(call) instanceof Long element) {
        heap.add(element);
      }
    }
    return heap.stream().sorted().toList();
  }

  private static String describeElements(Model<?> model, Collection<?> elements) {
    Stream<String> all = elements.stream().map(String::valueOf);
    List<String> names = (model instanceof GrowOnlySet ? all.distinct().sorted() : all).toList();
    int omittedCount = names.size() - SHOWN_MAX;
    if (omittedCount <= 0) {
      return names.toString();
    }
    boolean showsHead = model instanceof FifoQueue || model instanceof PriorityQueue;
    if (showsHead) {
      String head = String.join(", ", names.subList(0, SHOWN_MAX));
      return "[%s, ... %d more]".formatted(head, omittedCount);
    }
    String tail = String.join(", ", names.subList(omittedCount, names.size()));
    return "[%d others, %s]".formatted(omittedCount, tail);
  }
}
