package minos.report.statistics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.history.Op;
import minos.report.picture.OperationSpan;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long added or broadcast elements take to become visible, as in Jepsen's {@code
 * set-full}. The latency starts when an element is first acknowledged or read. It ends at the start
 * of the last read that misses it. Lost and never-read elements are ignored.
 */
final class ElementVisibilityLatency {
  private static final Set<String> ADD_FUNCTIONS = Set.of("add", "broadcast");
  private static final Set<String> READ_FUNCTIONS = Set.of("read", "read-all");

  private ElementVisibilityLatency() {}

  /**
   * Measures all elements; empty if no element was read, or if the elements may belong to several
   * objects, because operations have keys.
   */
  static Optional<Percentiles> measure(List<OperationSpan> spans) {
    if (spans.stream().noneMatch(span -> ADD_FUNCTIONS.contains(span.invocation().f()))
        || spans.stream().anyMatch(span -> span.invocation().key() != null)) {
      return Optional.empty();
    }
    List<OperationSpan> reads =
        spans.stream()
            .filter(span ->
                span.outcome() == Op.Type.OK && READ_FUNCTIONS.contains(span.invocation().f()))
            .filter(span -> !returnedLists(span).isEmpty())
            .sorted(Comparator.comparingLong(OperationSpan::startTime).reversed())
            .toList();
    List<Long> latencies = latencies(reads, firstKnownAt(spans, reads));
    return latencies.isEmpty() ? Optional.empty() : Optional.of(Percentiles.of(latencies));
  }

  /** The list that a read returned; a read of all nodes returns one per node. */
  private static List<Collection<?>> returnedLists(OperationSpan read) {
    @Nullable Object value = read.completion() == null ? null : read.completion().value();
    Stream<?> values =
        value instanceof Map<?, ?> byNode ? byNode.values().stream() : Stream.of(value);
    return values.filter(List.class::isInstance).<Collection<?>>map(it -> (List<?>) it).toList();
  }

  /** When each element was first acknowledged or read. */
  private static Map<Object, Long> firstKnownAt(
      List<OperationSpan> spans, List<OperationSpan> reads) {
    Map<Object, Long> knownAtNanos = new HashMap<>();
    for (OperationSpan span : spans) {
      Object element = span.invocation().value();
      if (span.outcome() == Op.Type.OK
          && ADD_FUNCTIONS.contains(span.invocation().f())
          && element != null) {
        knownAtNanos.merge(element, span.latestEffectNanos(), Math::min);
      }
    }
    for (OperationSpan read : reads) {
      returnedLists(read)
          .forEach(list ->
              list.forEach(
                  element -> knownAtNanos.merge(element, read.latestEffectNanos(), Math::min)));
    }
    return knownAtNanos;
  }

  /**
   * Returns the latency of each element that the last read contains.
   *
   * @param reads sorted with the latest first
   */
  private static List<Long> latencies(List<OperationSpan> reads, Map<Object, Long> knownAtNanos) {
    Map<Object, Long> unmeasured = new HashMap<>(knownAtNanos);
    Set<Object> seenInLaterReads = new HashSet<>();
    List<Long> latencies = new ArrayList<>();
    for (OperationSpan read : reads) {
      List<Set<?>> lists = returnedLists(read).stream().<Set<?>>map(HashSet::new).toList();
      for (Iterator<Map.Entry<Object, Long>> iterator = unmeasured.entrySet().iterator();
          iterator.hasNext(); ) {
        Map.Entry<Object, Long> element = iterator.next();
        if (lists.stream().allMatch(list -> list.contains(element.getKey()))) {
          seenInLaterReads.add(element.getKey());
        } else {
          // This is the last read that misses the element. If no later read has it, it is lost.
          iterator.remove();
          if (seenInLaterReads.contains(element.getKey())) {
            latencies.add(Math.max(0, read.startTime() - element.getValue()));
          }
        }
      }
    }
    // No read missed the remaining elements.
    unmeasured.keySet().stream()
        .filter(seenInLaterReads::contains)
        .forEach(element -> latencies.add(0L));
    return latencies;
  }
}
