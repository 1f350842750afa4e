package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The latest nights of a finding, the oldest first. Nights in which it stays gone are left out. */
public record FindingHistory(List<Entry> nights) {
  public static final FindingHistory EMPTY = new FindingHistory(List.of());

  /**
   * @param cases those of the suite that could have shown it
   * @param replays of its scenario
   */
  public record Entry(Night night, FindingStatus status, FailureRate cases, FailureRate replays) {
    public FailureRate all() {
      return cases.plus(replays);
    }
  }

  public FindingStatus status() {
    return nights.isEmpty() ? FindingStatus.NEW : nights.getLast().status();
  }

  /** The status after one more night in which it shows. */
  public FindingStatus statusIfSeen() {
    if (nights.isEmpty()) {
      return FindingStatus.NEW;
    }
    return status() == FindingStatus.GONE ? FindingStatus.RETURNED : FindingStatus.KNOWN;
  }

  public FindingHistory and(Entry latest) {
    return new FindingHistory(Night.append(nights, latest));
  }

  FindingHistory without(Night night) {
    return new FindingHistory(
        nights.stream().filter(it -> !it.night().started().equals(night.started())).toList());
  }

  /** The nights from its latest appearance to its latest failure. */
  public FindingHistory whileFailing() {
    int first = Math.max(0, lastIndexOf(it -> it.status().hasAppeared()));
    return new FindingHistory(
        nights.subList(Math.min(first, lastFailure() + 1), lastFailure() + 1));
  }

  public FindingHistory sinceLastFailure() {
    return new FindingHistory(nights.subList(lastFailure() + 1, nights.size()));
  }

  /** The latest night that found it gone. */
  public Optional<Night> lastGone() {
    return nights.reversed().stream()
        .filter(it -> it.status() == FindingStatus.GONE)
        .findFirst()
        .map(Entry::night);
  }

  public FailureRate sum(Function<Entry, FailureRate> part) {
    return nights.stream().map(part).reduce(FailureRate.NONE, FailureRate::plus);
  }

  private int lastFailure() {
    return lastIndexOf(it -> it.all().failed() > 0);
  }

  private int lastIndexOf(Predicate<Entry> wanted) {
    return IntStream.range(0, nights.size())
        .filter(i -> wanted.test(nights.get(i)))
        .max()
        .orElse(-1);
  }
}
