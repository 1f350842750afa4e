package minos.run.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.fault.FaultRecord;
import minos.fault.NamedFaults;
import minos.outcome.Doubt;
import minos.outcome.RunCheck;
import minos.run.RunResult;

/**
 * Decides whether the faults of a run have tested what was asked for: each must be proven and
 * healed, and of each selected kind at least one must have been effective and observed. Others of
 * the kind need not be, since the last fault may begin only when the load ends. If Minos chose the
 * kinds, one of them is enough: a slow store has no time for all.
 */
record FaultTrustCheck(RunResult result) {

  /** Everything that speaks against that, one sentence each. */
  List<Doubt> doubts() {
    // A fault cannot hit or restart a server that has crashed.
    Doubt.Rank rank =
        result.servers().exits().isEmpty() ? Doubt.Rank.INDEPENDENT : Doubt.Rank.CONSEQUENCE;
    List<String> unproven =
        result.faults().stream().flatMap(FaultTrustCheck::unproven).distinct().toList();
    List<Doubt> doubts = new ArrayList<>(Doubt.of(RunCheck.FAULTS, rank, unproven));
    doubts.addAll(Doubt.of(RunCheck.FAULTS, Doubt.Rank.CONSEQUENCE, untestedKinds()));
    return doubts;
  }

  private List<String> untestedKinds() {
    if (!result.asked().needsEachKind() && withoutTurn().size() < result.asked().kinds().size()) {
      return List.of();
    }
    Stream<String> absent =
        result
            .asked()
            .script()
            .filter(script -> !script.isScenario())
            .map(script -> FaultScriptDeviations.of(script, result).stream())
            .orElseGet(this::absent);
    return Stream.of(
            absent,
            result.asked().unscheduled().stream()
                .map(NamedFaults::name)
                .map(FaultTrustCheck::unscheduled),
            result.asked().kinds().stream().flatMap(kind -> untested(kind).stream()))
        .flatMap(doubts -> doubts)
        .distinct()
        .toList();
  }

  private static String unscheduled(String name) {
    return "Fault "
        + name
        + " was requested, but no known sequence of the selected faults has it: drop it, or use"
        + " another --fault-schedule.";
  }

  /** The selected kinds of which no fault was effective and observed. */
  private List<NamedFaults> withoutTurn() {
    return result.asked().kinds().stream()
        .filter(kind -> complete(kind).isEmpty() || untested(kind).isPresent())
        .toList();
  }

  /** Whether a kind of fault was never effective, which a busy machine does not explain. */
  boolean hasMissed() {
    return result.asked().kinds().stream()
        .filter(kind -> !complete(kind).isEmpty())
        .anyMatch(
            kind -> complete(kind).stream().allMatch(fault -> whyMissed(kind, fault).isPresent()));
  }

  private static Stream<String> unproven(FaultRecord fault) {
    List<String> doubts = new ArrayList<>();
    String because =
        fault.errors().isEmpty() ? "." : ": " + String.join("; ", fault.errors()) + ".";
    if (!fault.hitNobody() && !fault.proven()) {
      doubts.add(named(fault) + " may not have taken effect" + because);
    }
    if (!fault.hitNobody() && !fault.healed()) {
      doubts.add(named(fault) + " may not have been healed" + because);
    }
    return doubts.stream();
  }

  /** Describes each selected kind of fault that was never injected. */
  private Stream<String> absent() {
    return result.asked().kinds().stream()
        .filter(kind -> of(kind).stream().allMatch(FaultRecord::hitNobody))
        .map(kind ->
            "Fault %s was requested but %s: %s."
                .formatted(
                    kind.name(),
                    of(kind).isEmpty()
                        ? "never started"
                        : "hit no node ("
                            + String.join("; ", of(kind).getLast().injection().evidence())
                            + ")",
                    result.stopped() ? "the run was stopped" : "use a longer --time"));
  }

  /** Describes why the first fault of a kind tested nothing, if none of them did. */
  private Optional<String> untested(NamedFaults kind) {
    List<Optional<String>> flaws = complete(kind).stream().map(fault -> flaw(kind, fault)).toList();
    return flaws.isEmpty() || flaws.contains(Optional.<String>empty())
        ? Optional.empty()
        : flaws.getFirst();
  }

  private Optional<String> flaw(NamedFaults kind, FaultRecord fault) {
    return whyMissed(kind, fault)
        .map(why -> named(fault) + " missed its target: " + why + ".")
        .or(() ->
            fault
                .exposure()
                .unobserved()
                .filter(why -> wasReadInTheEnd())
                .map(why -> named(fault) + " was not observed: " + why + "."));
  }

  /**
   * A kill that missed the leader is still a kill; it is a miss only if the user asked for the
   * leader, and the store has one.
   */
  private Optional<String> whyMissed(NamedFaults kind, FaultRecord fault) {
    boolean isExcused =
        fault.exposure().missedLeader()
            && !(kind.isAimedByLeader() && result.servers().haveLeaders());
    return isExcused ? Optional.empty() : fault.exposure().missed();
  }

  /** If not, that is reported by itself, and is why no fault was observed. */
  private boolean wasReadInTheEnd() {
    return result.recovery().reads().succeeded() > 0
        && result.recovery().reads().missing().isEmpty();
  }

  private List<FaultRecord> complete(NamedFaults kind) {
    return of(kind).stream().filter(fault -> fault.proven() && fault.healed()).toList();
  }

  private List<FaultRecord> of(NamedFaults kind) {
    return result.faults().stream().filter(fault -> kind.covers(fault.fault())).toList();
  }

  static String named(FaultRecord fault) {
    return "Fault " + fault.fault().label() + " at " + RunTrustCheck.seconds(fault.askedNanos());
  }
}
