package minos.lineage;

import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.outcome.Cause;
import minos.results.FinishedRun;
import minos.run.RunnableTest;
import minos.sim.TrueState;

/** Compares each statement of a cause with the true state of the simulated store. */
final class FalseLines {
  /** A fault counts from the moment at which it was proven. */
  private static final long PROOF_DELAY_NANOS = 100_000_000;

  private static final long LOG_RESOLUTION_NANOS = 1_000_000;

  private final Cause cause;
  private final FinishedRun run;
  private final TrueState truth;

  FalseLines(Cause cause, FinishedRun run, RunnableTest test) throws ClusterFailed {
    this.cause = cause;
    this.run = run;
    NavigableSet<Long> moments = new TreeSet<>();
    cause.steps().forEach(step -> moments.addAll(List.of(step.nanos() - 1, step.nanos() + 1)));
    this.truth =
        new TrueState(
            test,
            numberIn(cause.subject(), "^\\S+ (\\d+)").orElse(0L),
            moments,
            run.history().ops());
  }

  List<String> find() {
    return Stream.concat(
            cause.steps().stream()
                .filter(step -> !happened(step))
                .map(step -> step + " " + truth.diskAt(step.node(), step.nanos() + 1)),
            cause.unseen().stream().filter(this::happenedUnseen).map(step -> "unseen " + step))
        .toList();
  }

  private boolean happened(Cause.Step step) {
    String node = step.node();
    long nanos = step.nanos();
    TrueState.DiskState after = truth.diskAt(node, nanos + 1);
    return switch (step.station()) {
      case RECEIVED ->
          step.detail().equals(Cause.CLIENT)
              || truth.deliveries().stream()
                  .anyMatch(it ->
                      it.nanos() == nanos
                          && it.to().equals(node)
                          && it.from().equals(step.detail()));
      // A snapshot may be renamed in the same instant.
      case WRITTEN ->
          after.files().stream()
              .anyMatch(it ->
                  it.equals(step.detail())
                      || (it.contains("snapshot") && step.detail().contains("snapshot")));
      case SKIPPED -> !hadIt(node, nanos + 1);
      // Both copies may be written in the same instant.
      case WRITTEN_AGAIN -> after.isRepeated();
      case SYNCED -> after.isDurable();
      case ACKNOWLEDGED, RETURNED -> hasTrueCounts(step);
      case DISCARDED -> after.files().isEmpty();
      case WENT_DOWN ->
          truth.wasSometime(node, TrueState.State.DOWN, nanos - PROOF_DELAY_NANOS, nanos + 1);
      case ELECTED ->
          truth.wasSometime(node, TrueState.State.LEADS, nanos, nanos + LOG_RESOLUTION_NANOS)
              && !(cause.kind() == Cause.Kind.LEADER_LACKED_IT && stillHasIt(node, nanos - 1));
      case ANSWERED -> hasTrueRole(step);
    };
  }

  private boolean hasTrueCounts(Cause.Step promise) {
    long before = promise.nanos() - 1;
    long synced = cause.nodes().stream().filter(it -> truth.diskAt(it, before).isDurable()).count();
    long holders = cause.nodes().stream().filter(it -> hadIt(it, before)).count();
    return synced <= numberIn(promise.detail(), "(\\d+) of \\d+ copies").orElse(synced)
        && holders <= numberIn(promise.detail(), "(\\d+) of \\d+ nodes").orElse(holders);
  }

  private boolean hasTrueRole(Cause.Step answer) {
    String node = answer.node();
    long end = answer.nanos();
    long start =
        run.history().operations().stream()
            .filter(it -> MissingWrite.end(it) == end)
            .mapToLong(it -> it.invocation().time())
            .min()
            .orElseThrow();
    if (answer.detail().contains("as a follower")) {
      return truth.wasSometime(node, TrueState.State.FOLLOWS, start, end);
    }
    if (answer.detail().contains("former leader")) {
      return truth.lastElection(node, end) >= 0
          && cause.nodes().stream()
              .anyMatch(it -> truth.lastElection(it, end) > truth.lastElection(node, end));
    }
    return !answer.detail().contains("leader")
        || truth.wasSometime(node, TrueState.State.LEADS, start, end);
  }

  /** What a node has received, and not written, it loses when it goes down. */
  private boolean stillHasIt(String node, long moment) {
    return !truth.diskAt(node, moment).files().isEmpty()
        || truth.deliveries().stream()
            .anyMatch(it ->
                it.to().equals(node)
                    && it.nanos() <= moment
                    && !truth.wasSometime(node, TrueState.State.DOWN, it.nanos(), moment));
  }

  private boolean hadIt(String node, long moment) {
    return !truth.diskAt(node, moment).files().isEmpty()
        || truth.deliveries().stream().anyMatch(it -> it.to().equals(node) && it.nanos() <= moment);
  }

  private boolean happenedUnseen(Cause.Step step) {
    TrueState.DiskState disk = truth.diskAt(step.node(), step.nanos() - 1);
    return switch (step.station()) {
      case RECEIVED -> hadIt(step.node(), step.nanos() - 1);
      case WRITTEN -> !disk.files().isEmpty();
      default -> disk.isDurable();
    };
  }

  private static Optional<Long> numberIn(String text, String regex) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .findFirst()
        .map(it -> Long.valueOf(it.group(1)));
  }
}
