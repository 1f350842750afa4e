package minos.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultTrigger;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.target.ExplicitTargetNodes;

/**
 * A fixed list of faults with their times and targets, such as {@code faults.json} of an earlier
 * run.
 *
 * @param source the file that it came from, as the user named it
 * @param entries at least one
 * @param repeats whether the faults begin again after the last one, for as long as the load lasts
 */
public record FaultScript(String source, List<Entry> entries, boolean repeats) {
  /** The source name of a shrunk script, which has no file. */
  public static final String SHRUNK_SOURCE = "shrunk";

  private static final String LEADER_TARGET = "leader";

  /**
   * A run heals its last faults only after all operations have finished. So a recorded fault may
   * end this long after the load without making the replay longer.
   */
  private static final Duration HEALING_GRACE = Duration.ofSeconds(10);

  public FaultScript {
    if (entries.isEmpty()) {
      throw new IllegalArgumentException("the script has no faults; use --faults none instead");
    }
    entries = List.copyOf(entries);
  }

  public FaultScript(String source, List<Entry> entries) {
    this(source, entries, /* repeats= */ false);
  }

  /**
   * Whether the script repeats, or adapts to the current leader or to events, so that nodes and
   * times may vary between runs.
   */
  public boolean isScenario() {
    return repeats
        || entries.stream()
            .anyMatch(entry -> entry.leader().isPresent() || !entry.until().isEmpty());
  }

  /**
   * One fault; times are nanoseconds since the run began.
   *
   * @param fault either a {@link Fault.Resolved}, whose nodes are fixed, or one whose targets are
   *     chosen at injection, such as the leader
   * @param endNanos when to heal it; empty for the end of the run
   * @param trigger the event that it waits for; the wait also delays all later faults
   * @param leader the node that led in the recorded run; if present, {@link NodeMapping} remaps
   *     node names to match the actual leader
   * @param until what happened during it in the recorded run, and what its healing therefore waits
   *     for: an election, a write, or an election and then a write
   */
  public record Entry(
      Fault fault,
      long startNanos,
      OptionalLong endNanos,
      Optional<FaultTrigger> trigger,
      Optional<String> leader,
      Set<StoreEvent.Kind> until) {
    /** The events that a healing can wait for, in the order in which they come. */
    public static final List<StoreEvent.Kind> AWAITABLE =
        List.of(StoreEvent.Kind.LEADER, StoreEvent.Kind.WRITE);

    public Entry(
        Fault fault,
        long startNanos,
        OptionalLong endNanos,
        Optional<FaultTrigger> trigger,
        Optional<String> leader) {
      this(fault, startNanos, endNanos, trigger, leader, /* until= */ Set.of());
    }

    public Entry(
        Fault fault, long startNanos, OptionalLong endNanos, Optional<FaultTrigger> trigger) {
      this(fault, startNanos, endNanos, trigger, Optional.empty());
    }

    public Entry(Fault fault, long startNanos, OptionalLong endNanos) {
      this(fault, startNanos, endNanos, Optional.empty());
    }

    public Entry {
      if (startNanos < 0 || (endNanos.isPresent() && endNanos.getAsLong() < startNanos)) {
        throw new IllegalArgumentException(
            "a fault cannot begin at %d ns and end at %d ns"
                .formatted(startNanos, endNanos.orElse(startNanos)));
      }
    }

    public Entry withFault(Fault other) {
      return new Entry(other, startNanos, endNanos, trigger, leader, until);
    }

    public Entry withLeader(Optional<String> node) {
      return new Entry(fault, startNanos, endNanos, trigger, node, until);
    }

    public Entry lastingUntil(Set<StoreEvent.Kind> events) {
      return new Entry(fault, startNanos, endNanos, trigger, leader, Set.copyOf(events));
    }

    /**
     * A copy with other names for its nodes; empty if the mapper drops all of the fault's nodes.
     */
    public Optional<Entry> renameNodes(Function<String, Optional<String>> nameMapper) {
      Entry copy = withLeader(leader.flatMap(nameMapper));
      if (!(fault instanceof Fault.Resolved(Fault original, FaultValue oldValue))) {
        boolean hasNoNodeLeft =
            !fault.namedNodes().isEmpty()
                && fault.namedNodes().stream().map(nameMapper).allMatch(Optional::isEmpty);
        return hasNoNodeLeft
            ? Optional.empty()
            : Optional.of(copy.withFault(renameNodesInLabel(fault, nameMapper)));
      }
      FaultValue value = oldValue.renameNodes(nameMapper);
      Fault relabeled = renameNodesInLabel(original, nameMapper);
      return value.nodes().isEmpty()
          ? Optional.empty()
          : Optional.of(copy.withFault(new Fault.Resolved(relabeled, value)));
    }

    /** For example, turns {@code kill-n1+n2} into {@code kill-n2+n3}. */
    private static Fault renameNodesInLabel(
        Fault original, Function<String, Optional<String>> nameMapper) {
      List<String> targetNodes =
          original.target() instanceof ExplicitTargetNodes(List<String> nodes)
                  && original.role().isEmpty()
              ? nodes.stream().flatMap(node -> nameMapper.apply(node).stream()).sorted().toList()
              : List.of();
      if (targetNodes.isEmpty()) {
        return original;
      }
      return Fault.fromRecordedLabel(original.type().label() + "-" + String.join("+", targetNodes))
          .filter(it -> it.type().equals(original.type()))
          .orElse(original);
    }

    public Entry withTimes(long from, OptionalLong to) {
      return new Entry(fault, from, to, trigger, leader, until);
    }

    public Entry mapTimes(LongUnaryOperator time) {
      return withTimes(time.applyAsLong(startNanos), endNanos.stream().map(time).findFirst());
    }

    /**
     * If the fault was aimed at the leader, returns a copy that looks up the leader again at
     * injection.
     */
    public Entry retargetLeader() {
      return fault instanceof Fault.Resolved(Fault original, FaultValue value)
              && leader.isEmpty()
              && original.target().label().equals(LEADER_TARGET)
          ? withFault(original)
          : this;
    }

    /**
     * Lets Minos choose the place of a damage again: in the next round, or after a fix, the
     * recorded file may not exist.
     */
    public Entry withDamageAnywhere() {
      return fault.type().damagesFile() && fault instanceof Fault.Resolved resolved
          ? withFault(
              Fault.onNodes(fault.type(), resolved.value().nodes().stream().sorted().toList()))
          : this;
    }

    /** Repeats a fault of an earlier run on the same targets; empty if it never took effect. */
    public static Optional<Entry> of(FaultRecord fault) {
      FaultValue value = fault.value();
      Long healedNanos = fault.healedNanos();
      if (fault.injectedNanos() == null || value == null || fault.hitNoNode()) {
        return Optional.empty();
      }
      return Optional.of(
          new Entry(
              new Fault.Resolved(fault.fault().unresolved(), value),
              fault.requestedNanos(),
              healedNanos == null ? OptionalLong.empty() : OptionalLong.of(healedNanos),
              fault.injection().trigger()));
    }

    /** Such as {@code kill-leader at 2.5 s}. */
    public String labelWithTime() {
      return String.format(Locale.ROOT, "%s at %.1f s", fault.label(), startNanos / 1e9);
    }

    /** Whether the fault has not ended by this time. */
    boolean isActiveAt(long nanos) {
      return endNanos.orElse(Long.MAX_VALUE) > nanos;
    }
  }

  /** See {@link Entry#withDamageAnywhere}. */
  public FaultScript withDamageAnywhere() {
    return new FaultScript(
        source, entries.stream().map(Entry::withDamageAnywhere).toList(), repeats);
  }

  /**
   * How many rounds a run has begun that has injected so many faults; 1 unless the script repeats.
   */
  public int roundsBegun(int faults) {
    return repeats ? Math.max(1, Math.ceilDiv(faults, entries.size())) : 1;
  }

  /**
   * The same, but the last round counts by its share of the faults. A failure often shows just
   * after the next round has begun, which then had no part in it.
   */
  public double roundsInjected(int faults) {
    return repeats ? (double) faults / entries.size() : 1;
  }

  /**
   * Whether a run with so many faults lacks some of these rounds. The last one begun is not over.
   */
  public boolean lacksRounds(int faults, int rounds) {
    return repeats && roundsBegun(faults) <= rounds;
  }

  /** Of the first rounds of a run with these faults, how many had none that hit no node. */
  public int roundsWithoutMiss(List<FaultRecord> faults, int rounds) {
    long missed =
        IntStream.range(0, Math.min(faults.size(), rounds * entries.size()))
            .filter(index -> repeats && faults.get(index).hitNoNode())
            .map(index -> index / entries.size())
            .distinct()
            .count();
    return rounds - (int) missed;
  }

  /** Whether a round is only complete once another node leads. */
  public boolean awaitsElection() {
    return entries.stream().anyMatch(entry -> entry.until().contains(StoreEvent.Kind.LEADER));
  }

  /** A copy whose faults wait for no election. */
  public FaultScript withoutElections() {
    return new FaultScript(
        source,
        entries.stream()
            .map(it ->
                it.lastingUntil(
                    it.until().contains(StoreEvent.Kind.WRITE)
                        ? Set.of(StoreEvent.Kind.WRITE)
                        : Set.of()))
            .toList(),
        repeats);
  }

  /** The different faults in this script. */
  public List<NamedFaults> distinctFaults() {
    return entries.stream()
        .map(entry -> entry.fault().unresolved())
        .distinct()
        .map(fault -> new NamedFaults(fault.label(), List.of(fault)))
        .toList();
  }

  /** The labels of the faults, without duplicates. */
  public List<String> labels() {
    return distinctFaults().stream().map(NamedFaults::name).toList();
  }

  /** The types of the faults, as {@code --faults} names them. */
  public List<String> typeLabels() {
    return entries.stream().map(entry -> entry.fault().type().label()).distinct().toList();
  }

  /** Whether any fault waits for an event, so that actual and scripted times may differ. */
  public boolean hasTriggers() {
    return entries.stream().anyMatch(entry -> entry.trigger().isPresent());
  }

  /** The faults, ordered by the time at which they begin. */
  public List<Entry> entriesByStartTime() {
    return entries.stream().sorted(Comparator.comparingLong(Entry::startNanos)).toList();
  }

  /**
   * Describes two overlapping faults that cannot be active at the same time, in one line; empty if
   * there are none.
   */
  public Optional<String> findConflict() {
    return FaultScriptConflicts.findFirst(entriesByStartTime());
  }

  /**
   * A copy without faults that conflict with earlier faults. Example: n1 failed to restart in the
   * recorded run, so its kill never healed, and a later fault also hit n1.
   */
  public FaultScript withoutConflicts() {
    List<Entry> kept = new ArrayList<>();
    for (Entry next : entriesByStartTime()) {
      kept.add(next);
      List<Entry> active =
          kept.stream().filter(it -> it.equals(next) || it.isActiveAt(next.startNanos())).toList();
      if (FaultScriptConflicts.findFirst(active).isPresent()) {
        kept.removeLast();
      }
    }
    return new FaultScript(source, kept, repeats);
  }

  /** The duration of the load for recorded faults: the default, extended if they do not fit. */
  public Duration runTime(Duration defaultTime) {
    return runTime(defaultTime, HEALING_GRACE);
  }

  /** The duration of the load for a user-written script, whose faults must all end within it. */
  public Duration runTimeWithoutGrace(Duration defaultTime) {
    return runTime(defaultTime, Duration.ZERO);
  }

  private Duration runTime(Duration defaultTime, Duration grace) {
    boolean fits =
        repeats
            || entries.stream()
                .allMatch(entry ->
                    entry.startNanos() < defaultTime.toNanos()
                        && entry.endNanos().orElse(0) <= defaultTime.plus(grace).toNanos());
    long lastStartOrEndNanos =
        entries.stream()
            .flatMapToLong(entry ->
                LongStream.concat(LongStream.of(entry.startNanos()), entry.endNanos().stream()))
            .max()
            .orElse(0);
    return fits
        ? defaultTime
        : Duration.ofSeconds(Duration.ofNanos(lastStartOrEndNanos).toSeconds() + 1);
  }

  /** Creates the schedule that injects these faults. */
  public FaultSchedule schedule() {
    return ScriptRounds.schedule(this);
  }
}
