package minos.check.anomaly;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.Isolation.Order;

/**
 * An anomaly between transactions, such as a lost update.
 *
 * @param order the process or real-time order that the cycle needs in addition to data dependencies
 */
public record AnomalyType(Kind kind, Order order) {

  /**
   * Kinds of anomalies, named as in Adya's thesis, Elle and others, each with the weakest isolation
   * level that forbids it. Dependencies between transactions are write-write (ww), write-read (wr)
   * or read-write (rw, an anti-dependency). A version order is an order of the writes to each key.
   */
  public enum Kind {
    /** A read returns a value that nobody wrote. */
    GARBAGE_READ("garbage-read", Level.READ_UNCOMMITTED),
    DUPLICATE_ELEMENTS("duplicate-elements", Level.READ_UNCOMMITTED),
    /** A read shows only some appends of a transaction, or shows them in another order. */
    TORN_WRITE("torn-write", Level.READ_UNCOMMITTED),
    /** Two reads of a list contradict each other: no order of committed appends explains both. */
    INCOMPATIBLE_ORDER("incompatible-order", Level.READ_UNCOMMITTED),
    /** A cycle of ww dependencies. */
    G0("G0", Level.READ_UNCOMMITTED),
    /** A torn write ({@link #TORN_WRITE}) of a transaction that may have aborted. */
    TORN_WRITE_IN_DOUBT("torn-write", Level.READ_COMMITTED),
    /**
     * An incompatible order ({@link #INCOMPATIBLE_ORDER}) of appends, some of which may have been
     * aborted.
     */
    INCOMPATIBLE_ORDER_IN_DOUBT("incompatible-order", Level.READ_COMMITTED),
    /** Aborted read: a transaction reads a value whose writer aborted. */
    G1A("G1a", Level.READ_COMMITTED),
    /** Intermediate read: a transaction reads a value that its writer then overwrote. */
    G1B("G1b", Level.READ_COMMITTED),
    /** A committed transaction appends to a list after an element whose writer aborted. */
    DIRTY_UPDATE("dirty-update", Level.READ_COMMITTED),
    /** A transaction reads a value that it writes only later. */
    FUTURE_READ("future-read", Level.READ_COMMITTED),
    /** A cycle of ww and wr dependencies. */
    G1C("G1c", Level.READ_COMMITTED),
    /** A read contradicts the earlier reads or writes of its own transaction. */
    INTERNAL("internal", Level.READ_ATOMIC),
    LOST_UPDATE("lost-update", Level.CURSOR_STABILITY),
    /** A cycle in which each anti-dependency is on a key that the reader then wrote. */
    G_CURSOR("G-cursor", Level.CURSOR_STABILITY),
    /** Cursor stability is violated under every version order. */
    NO_CURSOR_ORDER("no-order", Level.CURSOR_STABILITY),
    /** A transaction sees only some of another transaction's writes. */
    FRACTURED_READ("fractured-read", Level.READ_ATOMIC),
    /** A transaction misses a write that it transitively depends on. */
    CAUSALITY_VIOLATION("causality-violation", Level.CAUSAL),
    /** A cycle, such as a long fork, in which a snapshot is not a prefix of the commit order. */
    G_PREFIX("G-prefix", Level.PREFIX),
    /** Prefix consistency is violated under every version order. */
    NO_PREFIX_ORDER("no-order", Level.PREFIX),
    /** Read skew: a cycle with exactly one anti-dependency (rw). */
    G_SINGLE("G-single", Level.SNAPSHOT_ISOLATION),
    /** A cycle with several anti-dependencies, no two adjacent. */
    G_NONADJACENT("G-nonadjacent", Level.SNAPSHOT_ISOLATION),
    /** Snapshot isolation is violated under every version order. */
    NO_SNAPSHOT_ORDER("no-order", Level.SNAPSHOT_ISOLATION),
    /** Write skew: a cycle with several anti-dependencies, some adjacent. */
    G2_ITEM("G2-item", Level.REPEATABLE_READ),
    /** Serializability is violated under every version order. */
    NO_SERIAL_ORDER("no-order", Level.REPEATABLE_READ);

    private final String label;
    private final Level forbiddenBy;

    Kind(String label, Level forbiddenBy) {
      this.label = label;
      this.forbiddenBy = forbiddenBy;
    }
  }

  /**
   * The anomaly's name, with a suffix if it needs process or real-time order, such as {@code
   * G1c-realtime}.
   */
  public String name() {
    if (kind == Kind.CAUSALITY_VIOLATION) {
      return kind.label; // No suffix, since causality includes process order.
    }
    return switch (order) {
      case NONE -> kind.label;
      case SESSION -> kind.label + "-process";
      case REALTIME -> kind.label + "-realtime";
    };
  }

  /** The weakest consistency models that forbid the anomaly; all stronger ones forbid it, too. */
  List<Isolation> weakestViolatedModels() {
    return Stream.of(Level.values())
        .filter(level -> level.isWeakestToForbid(kind.forbiddenBy))
        .map(level -> new Isolation(level, order))
        .toList();
  }

  public boolean violates(Isolation isolation) {
    return weakestViolatedModels().stream().anyMatch(isolation::isAtLeast);
  }

  /** Whether this anomaly violates all models that the other one violates. */
  public boolean subsumes(AnomalyType other) {
    return other.weakestViolatedModels().stream().allMatch(this::violates);
  }

  /**
   * The violated models, such as {@code violates snapshot-isolation, repeatable-read and all
   * stronger models}.
   */
  public String describeViolatedModels() {
    return "violates "
        + weakestViolatedModels().stream().map(Isolation::name).collect(Collectors.joining(", "))
        + " and all stronger models";
  }
}
