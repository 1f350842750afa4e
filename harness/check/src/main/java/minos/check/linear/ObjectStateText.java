package minos.check.linear;

import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import minos.check.calls.Calls;
import minos.history.Columns;
import minos.model.Counter;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.Model;

/**
 * Describes the state of an object after some calls, in the form of its model, but in linear time.
 */
final class ObjectStateText {
  private static final int NAMED_MAX = 24;

  private ObjectStateText() {}

  /**
   * @param order calls on an object that has a specialized algorithm, by number
   */
  static String after(Model<?> model, Calls calls, int[] order) {
    Columns columns = calls.columns();
    ArrayDeque<Object> held = new ArrayDeque<>();
    long count = model instanceof Counter counter ? counter.initialCount() : 0;
    for (int call : order) {
      int op = calls.op()[call];
      Object argument = columns.values().get(columns.argument(op));
      switch (calls.f(call)) {
        case "dequeue" -> held.pollFirst();
        case "pop" -> held.pollLast();
        case "read" -> {}
        default -> {
          if (model instanceof Counter) {
            count += Counter.added(calls.f(call), argument).orElse(0L);
          } else if (argument != null) {
            held.addLast(argument);
          }
        }
      }
    }
    return model instanceof Counter ? Long.toString(count) : named(model, held);
  }

  private static String named(Model<?> model, ArrayDeque<Object> held) {
    Stream<String> all = held.stream().map(String::valueOf);
    List<String> names = (model instanceof GrowOnlySet ? all.distinct().sorted() : all).toList();
    int more = names.size() - NAMED_MAX;
    if (more <= 0) {
      return names.toString();
    }
    boolean first = model instanceof FifoQueue;
    List<String> some = first ? names.subList(0, NAMED_MAX) : names.subList(more, names.size());
    return first
        ? "[%s, ... %d more]".formatted(String.join(", ", some), more)
        : "[%d others, %s]".formatted(more, String.join(", ", some));
  }
}
