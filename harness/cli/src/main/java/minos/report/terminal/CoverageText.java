package minos.report.terminal;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.StoreEvent;
import minos.report.FaultPeriod;
import minos.report.run.RunReport;
import minos.run.BackgroundResults;
import minos.run.BallastLimits;
import minos.run.Coverage;
import minos.run.ErrorPathTable;
import minos.untested.NotTested;
import minos.untested.NotTestedText;

/** Formats what a run has tested, in a few lines. */
public final class CoverageText {
  /** With more nodes, the line would be too long to read; verdict.json has them all. */
  private static final int NODES_MAX = 9;

  private CoverageText() {}

  /** Formats the coverage of a run; empty if no operation succeeded. */
  public static List<String> testedLines(RunReport run) {
    Coverage coverage = run.finished().coverage();
    if (coverage.total().reads() + coverage.total().changes() == 0) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of(successes(coverage)));
    List<String> events = new ArrayList<>();
    leaderChanges(coverage).ifPresent(events::add);
    errorPaths(coverage).ifPresent(events::add);
    faults(run.faultPeriods()).ifPresent(events::add);
    lines.add(String.join(" · ", events));
    if (coverage.readBack().changed() > 0) {
      lines.add(readBack(coverage.readBack()));
    }
    if (coverage.background().ballast().changes() > 0) {
      lines.add(ballast(coverage.background().ballast()));
    }
    syncedWrites(coverage).ifPresent(lines::add);
    lines.add(maintenance(coverage.background()));
    lines.add(situations(coverage.background()));
    return lines.stream().filter(line -> !line.isEmpty()).toList();
  }

  /** The part of {@link #testedLines} that a short report shows. */
  static List<String> briefLines(Coverage coverage) {
    return Stream.concat(errorPaths(coverage).stream(), syncedWrites(coverage).stream()).toList();
  }

  private static Optional<String> errorPaths(Coverage coverage) {
    ErrorPathTable table = coverage.background().errorPaths();
    return table.states().isEmpty()
        ? Optional.empty()
        : Optional.of("error paths: " + table.summary());
  }

  private static Optional<String> syncedWrites(Coverage coverage) {
    return coverage
        .syncedWrites()
        .map(it ->
            String.format(
                Locale.ROOT,
                "%,d of %,d writes were seen synced%s when acknowledged",
                it.synced(),
                it.acknowledged(),
                it.nodes() == 1
                    ? ""
                    : " on " + it.majority() + " or more of " + it.nodes() + " nodes"));
  }

  static Optional<String> leaderChanges(Coverage coverage) {
    return coverage.leaderChanges().stream()
        .mapToObj(count -> count + (count == 1 ? " leader change" : " leader changes"))
        .findFirst();
  }

  /**
   * Formats how often the run reached each situation, a state that takes several faults in the
   * right order: {@code a crash in an election: 3 · a crash in a recovery: 1}.
   */
  private static String situations(BackgroundResults background) {
    return background.situations().entrySet().stream()
        .map(it -> it.getKey().description() + ": " + it.getValue())
        .collect(Collectors.joining(" · "));
  }

  /**
   * Lists what the run did not test. Empty if the run has a finding, since such gaps matter only if
   * it passed.
   */
  public static List<String> notTestedLines(RunReport run) {
    List<NotTested> entries = run.finished().coverage().notTested();
    return run.outcome().findings().isEmpty()
        ? NotTestedText.briefLines(entries, "verdict.json")
        : List.of();
  }

  /** Formats {@code 412 of 412 changed objects read back at n1, n2, n3}. */
  private static String readBack(Coverage.ReadBack counts) {
    List<String> nodesThatReadAll =
        counts.byNode().entrySet().stream()
            .filter(node -> node.getValue() > 0 && node.getValue() == counts.readAtAnyNode())
            .map(Map.Entry::getKey)
            .toList();
    String nodeList =
        nodesThatReadAll.size() > NODES_MAX
            ? nodesThatReadAll.size() + " nodes"
            : String.join(", ", nodesThatReadAll);
    return String.format(
            Locale.ROOT,
            "%,d of %,d changed objects read back",
            counts.readAtAnyNode(),
            counts.changed())
        + (nodesThatReadAll.isEmpty() ? "" : " at " + nodeList);
  }

  /**
   * Formats the background writes that are not in the history: {@code ballast: 8,120 changes,
   * values up to 1 MB · 1,302 keys read back at n1, n2}.
   */
  private static String ballast(BackgroundResults.Ballast ballast) {
    List<String> nodes = ballast.readBackAt();
    String values =
        ballast.largestBytes() == 0
            ? "only numbers"
            : "values up to " + BallastLimits.formatSize(ballast.largestBytes());
    return String.format(
            Locale.ROOT,
            "ballast: %,d changes, %s · %,d keys read back",
            ballast.changes(),
            values,
            ballast.readBack())
        + (nodes.isEmpty() || nodes.size() > NODES_MAX ? "" : " at " + String.join(", ", nodes));
  }

  /** Formats {@code snapshots: 41 taken, 2 installed · compactions: 9 · 3 replicas agree}. */
  private static String maintenance(BackgroundResults background) {
    List<String> parts = new ArrayList<>();
    long taken = background.eventCount(StoreEvent.Kind.SNAPSHOT);
    long installed = background.eventCount(StoreEvent.Kind.SNAPSHOT_INSTALL);
    if (taken + installed > 0) {
      parts.add(
          "snapshots: "
              + taken
              + " taken"
              + (installed > 0 ? ", " + installed + " installed" : ""));
    }
    if (background.eventCount(StoreEvent.Kind.LOG_ROLL) > 0) {
      parts.add("new log files: " + background.eventCount(StoreEvent.Kind.LOG_ROLL));
    }
    if (background.eventCount(StoreEvent.Kind.COMPACTION) > 0) {
      parts.add("compactions: " + background.eventCount(StoreEvent.Kind.COMPACTION));
    }
    if (background.replicas().agreeing().size() > 1) {
      parts.add(background.replicas().agreeing().size() + " replicas agree");
    }
    return String.join(" · ", parts);
  }

  /** Counts the successful reads and writes: {@code reads/changes ok: n1 310/122 · n2 0/0}. */
  private static String successes(Coverage coverage) {
    boolean isByNode = !coverage.nodes().isEmpty() && coverage.nodes().size() <= NODES_MAX;
    return "reads/changes ok: "
        + (isByNode
            ? coverage.nodes().entrySet().stream()
                .map(node -> node.getKey() + " " + readsAndChanges(node.getValue()))
                .collect(Collectors.joining(" · "))
            : readsAndChanges(coverage.total()));
  }

  private static String readsAndChanges(Coverage.Successes successes) {
    return String.format(Locale.ROOT, "%,d/%,d", successes.reads(), successes.changes());
  }

  private static Optional<String> faults(List<FaultPeriod> all) {
    List<FaultPeriod> proven = all.stream().filter(fault -> fault.proof().proven()).toList();
    List<FaultPeriod> ineffectiveOrUnobserved =
        proven.stream().filter(fault -> !fault.effective() || !fault.observed()).toList();
    if (proven.isEmpty()) {
      return Optional.empty();
    }
    String count =
        "%d of %d faults effective and observed"
            .formatted(proven.size() - ineffectiveOrUnobserved.size(), proven.size());
    return Optional.of(
        ineffectiveOrUnobserved.isEmpty()
            ? count
            : count + "; " + describeWhyNotCounted(ineffectiveOrUnobserved.getFirst()));
  }

  private static String describeWhyNotCounted(FaultPeriod fault) {
    return "except %s at %s: %s"
        .formatted(
            fault.kind(),
            formatSeconds(fault.from()),
            fault.exposure().ineffectiveReason().or(fault.exposure()::unobservedReason).orElse(""));
  }
}
