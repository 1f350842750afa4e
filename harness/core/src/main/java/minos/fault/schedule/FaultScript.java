package minos.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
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
  /** The source of one that shrinking has made, which is in no file of its own. */
  public static final String SHRUNK = "shrunk";

  private static final String LEADER = "leader";

  /**
   * A recorded fault that ends at most this long after the load does not make the repeated run
   * longer: runs heal their last faults only when no operation is open.
   */
  private static final Duration HEALING = Duration.ofSeconds(10);

  public FaultScript {
    if (entries.isEmpty()) {
      throw new IllegalArgumentException("the script has no faults; use --faults none instead");
    }
    entries = List.copyOf(entries);
  }

  public FaultScript(String source, List<Entry> entries) {
    this(source, entries, false);
  }

  /**
   * Whether its faults follow roles and events, so that their nodes and times may differ from run
   * to run.
   */
  public boolean isScenario() {
    return repeats || entries.stream().anyMatch(entry -> entry.leader().isPresent());
  }

  /**
   * One fault; times are nanoseconds since the run began.
   *
   * @param fault resolved already, or one whose targets are chosen when it begins, such as the
   *     leader
   * @param end when to heal it; empty for the end of the run
   * @param trigger the event that it waits for; later faults keep their distances to it
   * @param leader the node that leads when it begins; with it, the names of all nodes stand for
   *     roles, see {@link NodeMapping}
   */
  public record Entry(
      Fault fault,
      long begin,
      OptionalLong end,
      Optional<FaultTrigger> trigger,
      Optional<String> leader) {
    public Entry(Fault fault, long begin, OptionalLong end, Optional<FaultTrigger> trigger) {
      this(fault, begin, end, trigger, Optional.empty());
    }

    public Entry(Fault fault, long begin, OptionalLong end) {
      this(fault, begin, end, Optional.empty());
    }

    public Entry {
      if (begin < 0 || (end.isPresent() && end.getAsLong() < begin)) {
        throw new IllegalArgumentException(
            "a fault cannot begin at %d ns and end at %d ns".formatted(begin, end.orElse(begin)));
      }
    }

    public Entry with(Fault other) {
      return new Entry(other, begin, end, trigger, leader);
    }

    public Entry ledBy(Optional<String> node) {
      return new Entry(fault, begin, end, trigger, node);
    }

    /** A copy with other names for its nodes; empty if none of its nodes has a new name. */
    public Optional<Entry> renamed(Function<String, Optional<String>> name) {
      Entry led = ledBy(leader.flatMap(name));
      if (!(fault instanceof Fault.Resolved(Fault as, FaultValue was))) {
        return Optional.of(led);
      }
      FaultValue value = was.renamed(name);
      List<String> listed =
          as.scope() instanceof ExplicitTargetNodes(List<String> nodes) && as.role().isEmpty()
              ? nodes.stream().flatMap(node -> name.apply(node).stream()).sorted().toList()
              : List.of();
      Fault labelled =
          listed.isEmpty()
              ? as
              : Fault.fromRecordedLabel(as.type().label() + "-" + String.join("+", listed))
                  .filter(it -> it.type().equals(as.type()))
                  .orElse(as);
      return value.nodes().isEmpty()
          ? Optional.empty()
          : Optional.of(led.with(new Fault.Resolved(labelled, value)));
    }

    /** A copy with other times. */
    public Entry during(long from, OptionalLong to) {
      return new Entry(fault, from, to, trigger, leader);
    }

    /** A copy whose times are changed by a function. */
    public Entry shifted(LongUnaryOperator time) {
      return during(time.applyAsLong(begin), end.stream().map(time).findFirst());
    }

    /**
     * If the fault was aimed at the leader, returns a copy that hits the node that is leader when
     * the fault begins.
     */
    public Entry byRole() {
      return fault instanceof Fault.Resolved(Fault as, FaultValue value)
              && leader.isEmpty()
              && as.scope().label().equals(LEADER)
          ? with(as)
          : this;
    }

    /** Repeats a fault of an earlier run on the same targets; empty if it never took effect. */
    public static Optional<Entry> of(FaultRecord fault) {
      FaultValue value = fault.value();
      Long healed = fault.healedNanos();
      return fault.appliedNanos() == null || value == null || fault.hitNobody()
          ? Optional.empty()
          : Optional.of(
              new Entry(
                  new Fault.Resolved(fault.fault().unresolved(), value),
                  fault.requestedNanos(),
                  healed == null ? OptionalLong.empty() : OptionalLong.of(healed),
                  fault.injection().trigger()));
    }

    /** Such as {@code kill-leader at 2.5 s}. */
    public String labelWithTime() {
      return String.format(Locale.ROOT, "%s at %.1f s", fault.label(), begin / 1e9);
    }

    /** Whether the fault, which has begun, is still active at this time. */
    boolean isOpenAt(long nanos) {
      return end.orElse(Long.MAX_VALUE) > nanos;
    }
  }

  /** The different faults in this script. */
  public List<NamedFaults> kinds() {
    return entries.stream()
        .map(entry -> entry.fault().unresolved())
        .distinct()
        .map(fault -> new NamedFaults(fault.label(), List.of(fault)))
        .toList();
  }

  /** The labels of the faults, without duplicates. */
  public List<String> labels() {
    return kinds().stream().map(NamedFaults::name).toList();
  }

  /** Whether any fault waits for an event, so that the times of a run differ from these. */
  public boolean hasTriggers() {
    return entries.stream().anyMatch(entry -> entry.trigger().isPresent());
  }

  /** The faults, ordered by the time at which they begin. */
  public List<Entry> inOrder() {
    return entries.stream().sorted(Comparator.comparingLong(Entry::begin)).toList();
  }

  /**
   * Describes two overlapping faults that cannot be active at the same time, in one line; empty if
   * there are none.
   */
  public Optional<String> conflict() {
    return FaultScriptConflicts.first(inOrder());
  }

  /**
   * A copy without the faults that conflict with earlier ones. A recorded run has such faults if a
   * server could not restart: its kill never ended, and the next one hit the same nodes.
   */
  public FaultScript withoutConflicts() {
    List<Entry> kept = new ArrayList<>();
    for (Entry next : inOrder()) {
      kept.add(next);
      if (FaultScriptConflicts.first(
              kept.stream().filter(it -> it.equals(next) || it.isOpenAt(next.begin())).toList())
          .isPresent()) {
        kept.removeLast();
      }
    }
    return new FaultScript(source, kept, repeats);
  }

  /** How long a run with recorded faults lasts: the usual time, or more if they need more. */
  public Duration time(Duration usual) {
    return time(usual, HEALING);
  }

  /** The same for a script that a user wrote, whose faults must last as long as it says. */
  public Duration timeAsWritten(Duration usual) {
    return time(usual, Duration.ZERO);
  }

  private Duration time(Duration usual, Duration healing) {
    boolean fits =
        repeats
            || entries.stream()
                .allMatch(entry ->
                    entry.begin() < usual.toNanos()
                        && entry.end().orElse(0) <= usual.plus(healing).toNanos());
    long last =
        entries.stream()
            .flatMapToLong(
                entry -> LongStream.concat(LongStream.of(entry.begin()), entry.end().stream()))
            .max()
            .orElse(0);
    return fits ? usual : Duration.ofSeconds(Duration.ofNanos(last).toSeconds() + 1);
  }

  /** Creates the schedule that injects these faults. */
  public FaultSchedule schedule() {
    return ScriptSchedule.of(this);
  }
}
