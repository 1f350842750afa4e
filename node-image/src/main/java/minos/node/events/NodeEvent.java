package minos.node.events;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import minos.node.json.JsonFormatter;
import minos.raft.NodeId;

/**
 * An event of a server.
 *
 * @param term the server's current term
 * @param index the index of the log entry that the event is about, or of the last applied entry
 * @param details extra fields that depend on the kind
 */
public record NodeEvent(Kind kind, long term, long index, Map<String, Object> details) {
  /** Kinds of events; the log uses these names in lower case with dashes. */
  public enum Kind {
    STARTED,
    STOPPED,
    FATAL,
    VOTED,
    ELECTION_STARTED,
    ELECTION_WON,
    STEPPED_DOWN,
    LEADER_KNOWN,
    LEADER_LOST,
    COMMITTED,
    LOG_TRUNCATED,
    MEMBERSHIP_CHANGED,
    SESSION_OPENED,
    SESSION_EXPIRED,
    SNAPSHOT_TAKEN,
    SNAPSHOT_GIVEN_UP,
    SNAPSHOT_INSTALLED,
    DISK_FULL,
    DISK_FREE;

    /** The name of the event in the log. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Formats the event as a line of the event log, without a line break.
   *
   * @param wallMillis milliseconds since 1970
   * @param monotonicNanos the time on the server's monotonic clock, whose origin is arbitrary
   */
  public String toJson(long wallMillis, long monotonicNanos, NodeId node) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("time", wallMillis);
    line.put("nanos", monotonicNanos);
    line.put("node", node);
    line.put("event", kind.label());
    line.put("term", term);
    line.put("index", index);
    line.putAll(new TreeMap<>(details));
    return JsonFormatter.toJson(line);
  }
}
