package minos.suite;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;
import minos.text.Labelled;
import minos.untested.NotTested;

/**
 * The result of one run of a case.
 *
 * @param isFaultUnavailable whether the error is that the running servers cannot take this test,
 *     for example because their clocks cannot be changed, or because one needs its peers
 * @param reasons sentences, the most important first; a valid run has at most a note on its planted
 *     bug
 * @param command the command that repeats the run, if recorded
 * @param folder the run's folder, if any, relative to the results folder
 * @param failure the violation or other store failure, or {@link Failure#NONE}
 * @param knossosOpinion Knossos's result: {@code agrees}, {@code differs} or {@code undecided};
 *     empty if it did not run
 * @param notTested what the run did not test, the most important first
 */
public record CaseRunResult(
    Ending ending,
    @JsonProperty("faultUnavailable") @JsonInclude(NON_DEFAULT) boolean isFaultUnavailable,
    @JsonProperty("why") List<String> reasons,
    Optional<String> command,
    Optional<String> folder,
    @JsonUnwrapped Failure failure,
    @JsonProperty("secondOpinion") Optional<String> knossosOpinion,
    @JsonUnwrapped Times times,
    @JsonUnwrapped Metrics metrics,
    List<NotTested> notTested) {

  /**
   * When a run ended, and how long it took.
   *
   * @param wallTime real time of the run, including the check
   * @param checkTime real time of the check
   */
  public record Times(
      Instant ended,
      @JsonProperty("wallMillis") Duration wallTime,
      @JsonProperty("checkMillis") Duration checkTime) {}

  /** The possible endings of a run or a suite, with their exit codes. */
  public enum Ending implements Labelled {
    VALID(0),
    INVALID(1),
    UNKNOWN(2),
    /** No verdict: no Docker engine, out of memory, or a bug in Minos. */
    ERROR(255);

    private final int exitCode;

    Ending(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }
  }

  /**
   * A violation, and the data that identifies it in later suite runs.
   *
   * @param anomaly the kind of violation: {@code stale read}
   * @param circumstances the fault and the node's role; empty if unknown
   * @param fingerprint identifies the {@link TrackedFinding}; outside a suite, identifies the
   *     symptom
   * @param firstSeen the start of the suite run that first found it; empty if it is new
   * @param knownBug the matching known bug of the store, if any
   * @param occurrences each symptom of the run, with the fault groups before it; empty in reports
   *     before version 0.5.0
   */
  public record Failure(
      @JsonInclude(NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY) String anomaly,
      @JsonInclude(NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY) String circumstances,
      @JsonInclude(NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY) String fingerprint,
      Optional<Instant> firstSeen,
      Optional<String> knownBug,
      @JsonInclude(NON_EMPTY) List<Occurrence> occurrences) {

    public static final Failure NONE =
        new Failure("", "", "", Optional.empty(), Optional.empty(), List.of());

    /** A copy with the fingerprint and the first sighting of the tracked finding. */
    public Failure trackedAs(TrackedFinding tracked) {
      Optional<Instant> firstSighting =
          tracked.status().isNewOrReturned()
              ? Optional.empty()
              : Optional.of(tracked.span().first().started());
      // The anomaly is that of the first occurrence, which may be another, accepted finding.
      Symptom symptom = tracked.symptom();
      boolean isFirst = occurrences.getFirst().symptom().matches(symptom);
      return new Failure(
          isFirst ? anomaly : symptom.describe(),
          isFirst ? circumstances : "",
          tracked.fingerprint(),
          firstSighting,
          knownBug,
          occurrences);
    }

    /** Replaces the occurrence with the same symptom. */
    public Failure with(Occurrence shrunk) {
      List<Occurrence> all =
          occurrences.stream()
              .map(it -> it.symptom().equals(shrunk.symptom()) ? shrunk : it)
              .toList();
      return new Failure(anomaly, circumstances, fingerprint, firstSeen, knownBug, all);
    }

    /** Such as {@code , first seen 2026-11-20}; empty for a new finding. */
    public String firstSeenNote() {
      return firstSeen
          .map(it -> ", first seen " + LocalDate.ofInstant(it, ZoneOffset.UTC))
          .orElse("");
    }

    /** Describes the finding: {@code lost write after kill, at the leader}. */
    public String describe() {
      return (anomaly + " " + circumstances).strip();
    }
  }

  /**
   * The measured values of a run.
   *
   * @param p99Micros the 99th percentile of the latency of successful operations; empty if there
   *     was none
   * @param recoveryMillis per fault family, the longest time from healing to the next ok
   * @param faultGroups the groups of the faults that took effect
   * @param situations how often the run reached each {@link minos.fault.Situation} (a cluster state
   *     that takes several faults), by its label
   * @param tested see {@link minos.run.Coverage#tested}; empty in reports before version 0.6.0
   * @param wasUnavailable whether the store served too little, and only the store can be the cause
   * @param countedRounds see {@link minos.results.FinishedRun#countedRounds}; empty in reports
   *     before version 0.7.0
   * @param errorPaths what the run adds to the table of the earlier runs of its suite, as {@link
   *     minos.run.ErrorPathTable#labels}; whole tables would make a night's report huge
   */
  public record Metrics(
      long ok,
      long fail,
      long info,
      Optional<Long> p99Micros,
      @JsonSetter(nulls = Nulls.AS_EMPTY) FaultCounts faults,
      Map<String, Long> recoveryMillis,
      @JsonInclude(NON_EMPTY) List<String> faultGroups,
      @JsonProperty("reached") @JsonInclude(NON_EMPTY) Map<String, Integer> situations,
      @JsonInclude(NON_EMPTY) List<String> tested,
      @JsonProperty("storeUnavailable") @JsonInclude(NON_DEFAULT) boolean wasUnavailable,
      @JsonProperty("rounds") Optional<Integer> countedRounds,
      @JsonInclude(NON_EMPTY) Map<String, Map<String, String>> errorPaths) {
    static final Metrics NONE =
        new Metrics(
            0,
            0,
            0,
            Optional.empty(),
            FaultCounts.NONE,
            Map.of(),
            List.of(),
            Map.of(),
            List.of(),
            false,
            Optional.empty(),
            Map.of());

    @JsonProperty
    public long ops() {
      return ok + fail + info;
    }
  }

  /**
   * Fault counts.
   *
   * @param injected faults that hit a node
   * @param proven faults proven to have taken effect
   * @param healed faults proven to be healed
   */
  public record FaultCounts(@JsonProperty("begun") long injected, long proven, long healed) {
    public static final FaultCounts NONE = new FaultCounts();

    /** For the first releases, which stored none. */
    FaultCounts() {
      this(0, 0, 0);
    }

    public FaultCounts plus(FaultCounts more) {
      return new FaultCounts(injected + more.injected, proven + more.proven, healed + more.healed);
    }
  }

  /** Creates the result of an attempt without a verdict. */
  public static CaseRunResult error(
      boolean isFaultUnavailable, Instant ended, String why, Duration wallTime) {
    return new CaseRunResult(
        Ending.ERROR,
        isFaultUnavailable,
        List.of(why),
        /* command= */ Optional.empty(),
        /* folder= */ Optional.empty(),
        Failure.NONE,
        /* knossosOpinion= */ Optional.empty(),
        new Times(ended, wallTime, /* checkTime= */ Duration.ZERO),
        Metrics.NONE,
        /* notTested= */ List.of());
  }

  /** The most important reason for the verdict. */
  public String reason() {
    return reasons.stream().findFirst().orElse(ending == Ending.VALID ? "no violation found" : "");
  }

  public Optional<Failure> finding() {
    return Optional.of(failure).filter(it -> !it.fingerprint().isEmpty());
  }

  public List<Occurrence> occurrences() {
    return failure.occurrences();
  }

  public CaseRunResult with(Failure newFailure) {
    return new CaseRunResult(
        ending,
        isFaultUnavailable,
        reasons,
        command,
        folder,
        newFailure,
        knossosOpinion,
        times,
        metrics,
        notTested);
  }

  public CaseRunResult withCommand(String newCommand) {
    return new CaseRunResult(
        ending,
        isFaultUnavailable,
        reasons,
        Optional.of(newCommand),
        folder,
        failure,
        knossosOpinion,
        times,
        metrics,
        notTested);
  }
}
