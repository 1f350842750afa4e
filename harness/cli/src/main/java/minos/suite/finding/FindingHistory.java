package minos.suite.finding;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import minos.results.PassedReplays;

/**
 * A finding's results in recent nights (suite runs), oldest first. No entries are added while the
 * finding has the status GONE.
 */
public record FindingHistory(List<Entry> nights) {
  public static final FindingHistory EMPTY = new FindingHistory(List.of());

  /**
   * A finding's results in one night.
   *
   * @param totalRate the failure rate in replays, and in regular cases that could have triggered it
   * @param passedRounds those of the replays that passed; 0 before version 0.7.0
   * @param risenUnder the description of its quarantine entry, if a rise kept that from counting
   */
  public record Entry(
      @JsonUnwrapped Night night,
      FindingStatus status,
      @JsonUnwrapped FailureRate totalRate,
      int failedReplays,
      @JsonProperty("replays") int replayCount,
      @JsonProperty("rounds") @JsonInclude(NON_DEFAULT) int passedRounds,
      Optional<String> risenUnder) {
    public Entry {
      int passedReplays = replayCount - failedReplays;
      if (Math.min(failedReplays, passedReplays) < 0
          || failedReplays > totalRate.failed()
          || passedReplays > totalRate.passed()) {
        throw new IllegalArgumentException("the replays of a night must be among its 'runs'");
      }
    }

    public Entry(
        Night night,
        FindingStatus status,
        FailureRate regularRuns,
        int failedReplays,
        PassedReplays passed,
        Optional<String> risenUnder) {
      this(
          night,
          status,
          regularRuns.plus(new FailureRate(failedReplays, failedReplays + passed.runs())),
          failedReplays,
          failedReplays + passed.runs(),
          passed.rounds(),
          risenUnder);
    }

    private PassedReplays passed() {
      int runs = replayCount - failedReplays;
      return new PassedReplays(runs, Math.max(runs, passedRounds));
    }

    public FailureRate replays() {
      return new FailureRate(failedReplays, replayCount);
    }

    public FailureRate regularRuns() {
      return new FailureRate(totalRate.failed() - failedReplays, totalRate.runs() - replayCount);
    }
  }

  @JsonCreator
  static FindingHistory ofStored(@JsonProperty("nights") List<Entry> nights) {
    if (nights.isEmpty()) {
      throw new IllegalArgumentException("'nights' is missing");
    }
    return new FindingHistory(nights);
  }

  public FindingStatus status() {
    return nights.isEmpty() ? FindingStatus.NEW : nights.getLast().status();
  }

  /** The status that the finding gets if it occurs in the next night. */
  public FindingStatus statusIfSeen() {
    if (nights.isEmpty()) {
      return FindingStatus.NEW;
    }
    return status() == FindingStatus.GONE ? FindingStatus.RETURNED : FindingStatus.KNOWN;
  }

  public FindingHistory plus(Entry latest) {
    return new FindingHistory(Night.appendAndTrim(nights, latest));
  }

  FindingHistory without(Night night) {
    return new FindingHistory(
        nights.stream().filter(it -> !it.night().started().equals(night.started())).toList());
  }

  /** The nights from the finding's latest NEW or RETURNED status to its latest failure. */
  public FindingHistory failingPeriod() {
    FindingHistory open = sinceNewOrReturned();
    return new FindingHistory(open.nights.subList(0, open.lastFailureIndex() + 1));
  }

  public FindingHistory sinceNewOrReturned() {
    int first = Math.max(0, lastIndexOf(it -> it.status().isNewOrReturned()));
    return new FindingHistory(nights.subList(first, nights.size()));
  }

  public FindingHistory sinceLastFailure() {
    return new FindingHistory(nights.subList(lastFailureIndex() + 1, nights.size()));
  }

  FindingHistory untilLastFailedReplay() {
    return new FindingHistory(nights.subList(0, lastFailedReplayIndex() + 1));
  }

  /** The replays of the nights after the last one in which a replay failed. */
  PassedReplays passedReplaysInARow() {
    return new FindingHistory(nights.subList(lastFailedReplayIndex() + 1, nights.size()))
        .passedReplays();
  }

  PassedReplays passedReplays() {
    return nights.stream().map(Entry::passed).reduce(PassedReplays.NONE, PassedReplays::plus);
  }

  private int lastFailedReplayIndex() {
    return lastIndexOf(it -> it.failedReplays() > 0);
  }

  /** For a new scenario, of which the passes of the former one say nothing. */
  public FindingHistory withoutPassedReplays() {
    return new FindingHistory(
        nights.stream()
            .map(it ->
                it.replays().failed() > 0
                    ? it
                    : new Entry(
                        it.night(),
                        it.status(),
                        it.regularRuns(),
                        /* failedReplays= */ 0,
                        PassedReplays.NONE,
                        it.risenUnder()))
            .toList());
  }

  /** The latest night in which the finding was declared gone. */
  public Optional<Night> lastNightDeclaredGone() {
    return nights.reversed().stream()
        .filter(it -> it.status() == FindingStatus.GONE)
        .findFirst()
        .map(Entry::night);
  }

  public FailureRate sum(Function<Entry, FailureRate> rateOf) {
    return nights.stream().map(rateOf).reduce(FailureRate.NONE, FailureRate::plus);
  }

  private int lastFailureIndex() {
    return lastIndexOf(it -> it.totalRate().failed() > 0);
  }

  private int lastIndexOf(Predicate<Entry> predicate) {
    return IntStream.range(0, nights.size())
        .filter(i -> predicate.test(nights.get(i)))
        .max()
        .orElse(-1);
  }
}
