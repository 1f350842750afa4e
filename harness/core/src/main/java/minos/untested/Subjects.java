package minos.untested;

import java.util.Map;
import java.util.Set;

/**
 * The subjects that a run can list as not tested, and which subjects include others. For example, a
 * run with one node lists only "replication", and not "five nodes" as well.
 */
public final class Subjects {
  public static final String REPLICATION = "replication";
  public static final String FIVE_NODES = "five nodes";
  public static final String FAILOVER = "failover";
  public static final String LEADER_FAULTS = "faults aimed at the leader";
  public static final String REPLICA_CATCH_UP = "whether every replica catches up";
  public static final String POWER_LOSS = "power loss (shows a missing fsync)";
  public static final String DURABILITY = "durability";
  public static final String SNAPSHOTS = "snapshots";
  public static final String SNAPSHOT_CATCH_UP = "catching up by a snapshot";
  public static final String MANY_CHANGES = "many changes";
  public static final String BALLAST = "many keys and large values";
  public static final String LARGE_VALUES = "large values";
  public static final String DELETED_KEYS = "deleted keys";
  public static final String LONG_COLLECTIONS = "long queues and lists";
  public static final String LONG_OUTAGES = "long outages (show timeouts and retries)";
  public static final String LOCK_OWNER = "whether only the owner can release a lock";

  private static final String DATA_AT_PREFIX = "the data at ";

  private static final Map<String, Set<String>> PARTS_BY_WHOLE =
      Map.of(
          REPLICATION,
          Set.of(FIVE_NODES, FAILOVER, LEADER_FAULTS, REPLICA_CATCH_UP, SNAPSHOT_CATCH_UP),
          POWER_LOSS,
          Set.of(DURABILITY),
          SNAPSHOTS,
          Set.of(SNAPSHOT_CATCH_UP),
          BALLAST,
          Set.of(LARGE_VALUES, DELETED_KEYS));

  private static final Set<String> NEVER_TESTED =
      Set.of(LONG_COLLECTIONS, LONG_OUTAGES, LOCK_OWNER, refusalOf("cas"), refusalOf("acquire"));

  private Subjects() {}

  public static String refusalOf(String operation) {
    return "whether a refused " + operation + " was rightly refused";
  }

  public static String dataAt(String node) {
    return DATA_AT_PREFIX + node;
  }

  static boolean isPartOf(String part, String whole) {
    if (part.startsWith(DATA_AT_PREFIX)) {
      return whole.equals(REPLICATION);
    }
    return PARTS_BY_WHOLE.getOrDefault(whole, Set.of()).contains(part);
  }

  /** Whether no run can test the subject. A run lists such a subject only where relevant. */
  static boolean isNeverTested(String subject) {
    return NEVER_TESTED.contains(subject);
  }
}
