package minos.trace;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import minos.cluster.Traced;
import minos.fault.FaultRecord;
import minos.history.History;
import minos.history.Op;

/**
 * The trace of a run: client operations, faults, messages and node events. All times are
 * nanoseconds since the run began.
 *
 * @param nodes the names of the nodes
 * @param fullHistory the operations of clients and of the nemesis
 * @param faults the faults with their evidence; empty if unknown
 * @param events messages and node events, ordered by time
 */
public record RunTrace(
    List<String> nodes, History fullHistory, List<FaultRecord> faults, List<Traced> events) {
  public RunTrace {
    nodes = List.copyOf(nodes);
    faults = List.copyOf(faults);
    // The sort is stable, so simultaneous events keep their order.
    events = events.stream().sorted(Comparator.comparingLong(Traced::nanos)).toList();
  }

  public List<Op> ops() {
    return fullHistory.ops();
  }

  /** The time of the last operation or event. */
  public long endNanos() {
    long lastOpNanos = ops().isEmpty() ? 0 : ops().getLast().time();
    return events.isEmpty() ? lastOpNanos : Math.max(lastOpNanos, events.getLast().nanos());
  }

  /** The events that nodes reported, ordered by time. */
  public List<TracedNodeEvent> nodeEvents() {
    return TracedNodeEvent.extractFrom(events);
  }

  /** The type of a message; if its field "message" holds another, the inner one's type. */
  public static String messageType(Object body) {
    if (!(MessageBodyConverter.convert(body) instanceof Map<?, ?> fields)) {
      return body.getClass().getSimpleName();
    }
    if (fields.get("message") instanceof Map<?, ?> innerMessage
        && innerMessage.containsKey(MessageBodyConverter.TYPE)) {
      return String.valueOf(innerMessage.get(MessageBodyConverter.TYPE));
    }
    return String.valueOf(fields.get(MessageBodyConverter.TYPE));
  }
}
