package minos.fault.schedule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultTrigger;
import minos.fault.FaultValue;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Step;

/**
 * A fixed list of faults with their times and targets, such as {@code faults.json} of an earlier
 * run.
 *
 * @param source the file that it came from, as the user named it
 * @param entries at least one
 */
public record FaultScript(String source, List<Entry> entries) {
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

  /**
   * One fault; times are nanoseconds since the run began.
   *
   * @param fault resolved already, or one whose targets are chosen when it begins, such as the
   *     leader
   * @param end when to heal it; empty for the end of the run
   * @param trigger the event that it waits for; later faults keep their distances to it
   */
  public record Entry(Fault fault, long begin, OptionalLong end, Optional<FaultTrigger> trigger) {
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
      return new Entry(other, begin, end, trigger);
    }

    /** A copy with other times. */
    public Entry during(long from, OptionalLong to) {
      return new Entry(fault, from, to, trigger);
    }

    /** A copy in which the fault begins later and lasts longer, by this factor. */
    public Entry slower(int times) {
      return during(
          times * begin, end.isPresent() ? OptionalLong.of(times * end.getAsLong()) : end);
    }

    /**
     * If the fault was aimed at the leader, returns a copy that hits the node that is leader when
     * the fault begins.
     */
    public Entry byRole() {
      return fault instanceof Fault.Resolved(Fault as, FaultValue value)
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
                  fault.askedNanos(),
                  healed == null ? OptionalLong.empty() : OptionalLong.of(healed),
                  fault.injection().trigger()));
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

  /** How long a run with this script lasts: the usual time, or more if the faults need more. */
  public Duration time(Duration usual) {
    boolean fits =
        entries.stream()
            .allMatch(entry ->
                entry.begin() < usual.toNanos()
                    && entry.end().orElse(0) <= usual.plus(HEALING).toNanos());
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
    List<Entry> ordered = inOrder();
    List<Moment> moments = new ArrayList<>();
    for (int number = 0; number < ordered.size(); number++) {
      Entry entry = ordered.get(number);
      moments.add(new Moment(entry.begin(), number, true));
      if (entry.end().isPresent()) {
        moments.add(new Moment(entry.end().getAsLong(), number, false));
      }
    }
    moments.sort(Comparator.comparingLong(Moment::nanos)); // stable: begins before it ends
    return new ScriptSchedule(
        moments.stream()
            .map(moment -> new Step(moment.nanos(), action(moment, ordered, moments), false))
            .toList());
  }

  private static FaultAction action(Moment moment, List<Entry> ordered, List<Moment> moments) {
    Fault fault = ordered.get(moment.number()).fault();
    if (moment.begins()) {
      return new FaultAction.Inject(fault, ordered.get(moment.number()).trigger());
    }
    boolean alone =
        moments.subList(0, moments.indexOf(moment)).stream()
            .filter(Moment::begins)
            .map(before -> ordered.get(before.number()))
            .noneMatch(other ->
                other.fault().family() == fault.family() && other.isOpenAt(moment.nanos()));
    return alone
        ? new FaultAction.Heal(fault.family())
        : new FaultAction.Heal(fault.family(), OptionalLong.of(moment.number() + 1));
  }

  /**
   * The time at which a fault begins or ends.
   *
   * @param number of the fault in their order, from 0
   */
  private record Moment(long nanos, int number, boolean begins) {}
}
