package minos.lineage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.Verdicts;
import minos.outcome.Cause;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.outcome.Symptoms;

/**
 * Chooses the causes that stand for a run. Most contradictions after the first are its
 * consequences, but some come from another bug.
 */
public final class RunCauses {
  /** Each explanation reads all sightings, so only some contradictions get one. */
  private static final int NEAR_FIRST_MAX = 5;

  private static final int SAMPLE_MAX = 30;

  /** With fewer, the consequences of one bug turn far more of the simulated nights red. */
  private static final int RECURRENCES_MIN = 3;

  /** A wrong acknowledgement is seldom the consequence of an earlier wrong answer. */
  private static final Set<Cause.Kind> COUNTING_ONCE =
      Set.of(
          Cause.Kind.ACKED_UNREPLICATED, Cause.Kind.ACKED_UNSYNCED, Cause.Kind.FORMER_LEADER_ACKED);

  /** No stale answer leads to these. */
  private static final Set<Cause.Kind> WRONG_CHANGES =
      Set.of(Cause.Kind.REFUSED_WRITE_APPLIED, Cause.Kind.APPLIED_TWICE, Cause.Kind.CAS_OVERTAKEN);

  private final RunFacts run;
  private final Sight sight;
  private final IdentityHashMap<Counterexample, Cause> causes = new IdentityHashMap<>();

  /** The first write that the final reads lack. */
  private Optional<Explained> lost = Optional.empty();

  /** A contradiction with its own cause. */
  record Explained(Counterexample counterexample, Cause cause) {}

  public RunCauses(RunFacts run, Sight sight) {
    this.run = run;
    this.sight = sight;
  }

  /** Whether an outcome has anything to explain. */
  public static boolean hasContradiction(Outcome outcome) {
    return !inHistory(outcome).isEmpty() || !inBallast(outcome).isEmpty();
  }

  /**
   * Gives each contradiction its cause, and adds the later causes. Ballast has a cause of its own,
   * or accepting a stale read would also accept the loss of old data.
   */
  public Outcome addTo(Outcome outcome) {
    Optional<Counterexample> lostBallast =
        ballastExamples(outcome).filter(LostWrites::hasFinalReads).findFirst();
    Optional<Counterexample> lostInHistory = LostWrites.firstBehind(inHistory(outcome), run);
    lost =
        lostInHistory
            .or(() -> lostBallast)
            .map(it -> new Explained(it, LineageFinder.causeOf(it, run, sight)))
            .filter(it -> it.cause().kind() != Cause.Kind.UNEXPLAINED);
    Map<Cause.Kind, Cause> byKind = new EnumMap<>(Cause.Kind.class);
    UnaryOperator<Cause> firstOfItsKind =
        cause -> byKind.computeIfAbsent(cause.kind(), any -> cause);
    Optional<Cause> ofHistory = ofFirst(inHistory(outcome)).map(firstOfItsKind);
    Optional<Cause> ofBallast = ofFirst(inBallast(outcome)).map(firstOfItsKind);
    boolean mayBeStale = ofHistory.filter(RunCauses::mayBeStaleAnswer).isPresent();
    Outcome explained =
        outcome.mapFindings(
            RunCheck.HISTORY,
            it ->
                ownCause(it, ofHistory)
                    .map(firstOfItsKind)
                    .or(() -> ofHistory)
                    .map(it::with)
                    .orElse(it));
    List<Finding> later = new ArrayList<>();
    Stream.concat(
            recurring(inHistory(outcome)).stream(),
            lost
                .filter(it ->
                    lostInHistory.isPresent()
                        && (mayBeStale || it.cause().kind().needsFinalReads()))
                .stream())
        .forEach(it -> {
          if (byKind.putIfAbsent(it.cause().kind(), it.cause()) == null) {
            later.add(Symptoms.findingOf(it.counterexample(), run.history()).with(it.cause()));
          }
        });
    return explained
        .mapFindings(
            RunCheck.BALLAST,
            it ->
                it.evidence()
                    .counterexample()
                    .filter(own ->
                        LostWrites.hasFinalReads(own)
                            && ofBallast.filter(RunCauses::mayBeStaleAnswer).isPresent())
                    .map(this::explain)
                    .map(firstOfItsKind)
                    .or(() -> ofBallast)
                    .map(it::with)
                    .orElse(it))
        .withFindings(later);
  }

  /** A stale answer changes no state, so it explains no other anomaly than a missing write. */
  private Optional<Cause> ownCause(Finding finding, Optional<Cause> first) {
    boolean isUnrelated =
        first.filter(it -> it.kind().isStaleAnswer()).isPresent()
            && !Symptoms.isMissingWrite(finding.signature().reason());
    return finding.evidence().counterexample().filter(any -> isUnrelated).map(this::explain);
  }

  private static boolean mayBeStaleAnswer(Cause cause) {
    return cause.kind().isStaleAnswer()
        || cause.kind() == Cause.Kind.UNEXPLAINED
        || cause.kind() == Cause.Kind.ACKED_UNREPLICATED;
  }

  private static List<Counterexample> inHistory(Outcome outcome) {
    return Verdicts.counterexamples(outcome.historyVerdict()).toList();
  }

  private static List<Counterexample> inBallast(Outcome outcome) {
    // No cause explains a damaged value, and a further one is a lost key.
    return outcome.findingsOf(RunCheck.BALLAST).stream()
        .sorted(Comparator.comparing(Finding::isUnwrittenValue))
        .flatMap(it -> it.evidence().counterexample().stream())
        .limit(1)
        .toList();
  }

  private static Stream<Counterexample> ballastExamples(Outcome outcome) {
    return outcome.findingsOf(RunCheck.BALLAST).stream()
        .flatMap(it -> it.evidence().counterexample().stream());
  }

  /** The cause of the earliest contradiction. */
  Optional<Cause> ofFirst(List<Counterexample> counterexamples) {
    if (counterexamples.isEmpty()) {
      return Optional.empty();
    }
    Cause first = firstWithWrite(inTimeOrder(counterexamples));
    // Reports show the smallest contradiction, so its write is the better example.
    Cause ofSmallest =
        explain(Collections.min(counterexamples, Comparator.comparingInt(it -> it.core().size())));
    return Optional.of(
        ofSmallest.kind() == first.kind() || saysNothing(first)
            ? ofSmallest
            : first.withRemark("the smallest contradiction is another one"));
  }

  /**
   * The earliest example of each class that several contradictions have, or that blames the
   * acknowledgement. Without these, a bug that strikes early in every run would hide all others.
   */
  List<Explained> recurring(List<Counterexample> counterexamples) {
    List<Counterexample> all = inTimeOrder(counterexamples);
    int size = Math.min(all.size(), SAMPLE_MAX);
    Map<Cause.Kind, List<Explained>> byKind =
        IntStream.range(0, size)
            .mapToObj(index -> all.get(index * all.size() / size))
            .map(it -> new Explained(it, explain(it)))
            .filter(it -> it.cause().kind() != Cause.Kind.UNEXPLAINED)
            .collect(
                Collectors.groupingBy(
                    it -> it.cause().kind(), LinkedHashMap::new, Collectors.toList()));
    return byKind.values().stream()
        .filter(it ->
            it.size() >= RECURRENCES_MIN
                || countsOnce(it.getFirst().cause().kind(), explain(all.getFirst()).kind()))
        .map(List::getFirst)
        .toList();
  }

  private static boolean countsOnce(Cause.Kind later, Cause.Kind first) {
    return COUNTING_ONCE.contains(later)
        || (first.isStaleAnswer() && WRONG_CHANGES.contains(later))
        || (first == Cause.Kind.LOST && later.isStaleAnswer());
  }

  /** If the first contradiction names no write to follow, a later one with the same anomaly may. */
  private Cause firstWithWrite(List<Counterexample> all) {
    String anomaly = all.getFirst().certificate().anomalyName();
    return all.stream()
        .filter(it -> it.certificate().anomalyName().equals(anomaly))
        .limit(NEAR_FIRST_MAX)
        .map(this::explain)
        .filter(it -> !saysNothing(it))
        .findFirst()
        .orElseGet(() -> explain(all.getFirst()));
  }

  private static boolean saysNothing(Cause cause) {
    return cause.kind() == Cause.Kind.UNEXPLAINED && cause.subject().isEmpty();
  }

  private Cause explain(Counterexample counterexample) {
    return causes.computeIfAbsent(
        counterexample,
        it -> {
          Cause own = LineageFinder.causeOf(it, run, sight);
          boolean isUndecided = own.kind().isStaleAnswer() || own.kind() == Cause.Kind.UNEXPLAINED;
          // In a run that has lost a write, one that was overwritten before anybody saw it is lost,
          // too.
          return lost.map(Explained::cause)
              .filter(loss -> isUndecided && loss.kind().needsFinalReads() && missesUnseenWrite(it))
              .orElse(own);
        });
  }

  private boolean missesUnseenWrite(Counterexample counterexample) {
    return MissingWrite.in(counterexample, run.history())
        .filter(missing ->
            run.history().stream()
                .noneMatch(it -> it.isOk() && MissingWrite.saw(it, missing.write())))
        .isPresent();
  }

  private static List<Counterexample> inTimeOrder(List<Counterexample> counterexamples) {
    return counterexamples.stream().sorted(Comparator.comparingLong(RunCauses::nanosOf)).toList();
  }

  private static long nanosOf(Counterexample counterexample) {
    return MissingWrite.end(counterexample.refused());
  }
}
