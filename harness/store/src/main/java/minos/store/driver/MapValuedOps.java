package minos.store.driver;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minos.cluster.OperationArguments;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** Reads the arguments and builds the results of operations whose values are maps. */
final class MapValuedOps {
  private MapValuedOps() {}

  /** Reads the messages of a log from an offset on. */
  interface LogReader<E extends Exception> {
    List<?> read(String log, long from) throws E;
  }

  static long longField(Op op, String name) {
    return OperationArguments.requireLong(op, fields(op).get(name));
  }

  static Map<?, ?> fields(Op op) {
    if (op.value() instanceof Map<?, ?> fields) {
      return fields;
    }
    throw new IllegalArgumentException(op.f() + " needs a map, not " + op.value());
  }

  /** The values of the counters that a read requests; null for missing counters. */
  static Map<String, @Nullable Object> requestedCounters(Op read, Map<String, ?> counters) {
    Map<String, @Nullable Object> requested = new TreeMap<>();
    if (read.value() instanceof List<?> names) {
      names.forEach(
          name -> requested.put(String.valueOf(name), counters.get(String.valueOf(name))));
    }
    return requested;
  }

  /**
   * Builds a poll's result: {@code [offset, message]} pairs for each log. The logs must be stored
   * as lists, so that a message's offset is its index.
   */
  static <E extends Exception> Map<String, Object> pollResult(Op poll, LogReader<E> logs) throws E {
    Map<String, Object> pollResult = new TreeMap<>();
    for (Object log : fields(poll).keySet()) {
      long from = longField(poll, log.toString());
      List<?> messages = logs.read(log.toString(), from);
      pollResult.put(
          log.toString(),
          IntStream.range(0, messages.size())
              .mapToObj(i -> Arrays.asList(from + i, messages.get(i)))
              .toList());
    }
    return pollResult;
  }
}
