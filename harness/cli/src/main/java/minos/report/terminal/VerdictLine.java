package minos.report.terminal;

import java.util.Set;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.cluster.Deployment;
import minos.fault.Fault;
import minos.outcome.Headline;
import minos.report.FaultPeriod;
import minos.report.picture.Contradiction;
import minos.report.run.RunReport;
import minos.report.statistics.OperationCounts;
import minos.report.statistics.OperationStatistics;
import minos.run.Test;

/**
 * Formats a run as one line: {@code NOT LINEARIZABLE · register key 3 · raft-kv x5 · partition,kill
 * · seed 8123 · 3,012 ops (2,911 ok, 71 fail, 30 info)}.
 */
public final class VerdictLine {
  private static final int PROGRAM_CHARS_MAX = 30;

  private VerdictLine() {}

  static String of(RunReport run) {
    return verdict(run) + details(run);
  }

  public static String verdict(RunReport run) {
    return run.outcome().headline().text();
  }

  public static String verdict(Validity validity) {
    return verdict(validity, Headline.LINEARIZABLE);
  }

  /** The verdict on a checked property, such as linearizability; see {@link Headline#of}. */
  public static String verdict(Validity validity, String property) {
    return Headline.of(validity, property).text();
  }

  /** The rest of the line, after the verdict. */
  public static String details(RunReport run) {
    Test test = run.test();
    OperationStatistics ops = run.statistics();
    String key =
        run.contradiction().map(Contradiction::key).map(failing -> " key " + failing).orElse("");
    String flaws =
        test.deployment().flaws().isEmpty()
            ? ""
            : " (flaw " + String.join(", ", test.deployment().flaws()) + ")";
    String faults =
        test.faults().names().isEmpty()
            ? "no faults"
            : test.faults().names().stream()
                .map(name -> injectedFaultName(name, run))
                .distinct()
                .collect(Collectors.joining(","));
    String counts =
        isHistoryTooLong(run)
            ? ""
            : " · " + OperationCounts.formatOutcomes(ops.ok(), ops.fail(), ops.info());
    return " · %s%s · %s x%s%s · %s · seed %s%s"
        .formatted(
            test.clients().workload(),
            key,
            run.info().storeName().orElseGet(() -> systemLabel(test.deployment())),
            test.deployment().nodes(),
            flaws,
            faults,
            test.seed(),
            counts);
  }

  /**
   * Whether the history did not fit in the heap. The report then has no operations, but still has a
   * verdict, from the online checker.
   */
  private static boolean isHistoryTooLong(RunReport run) {
    return run.statistics().opCount() == 0 && run.outcome().validity() != Validity.UNKNOWN;
  }

  /**
   * Returns the name of the fault actually injected: {@code kill-one} if {@code kill-leader} never
   * found a leader.
   */
  private static String injectedFaultName(String selected, RunReport run) {
    Set<String> injectedKinds =
        run.faultPeriods().stream().map(FaultPeriod::kind).collect(Collectors.toSet());
    boolean namesVariant = selected.contains("-"); // such as kill-leader, unlike plain kill
    return injectedKinds.contains(selected) || !namesVariant
        ? selected
        : Fault.fromRecordedLabel(selected)
            .map(fault -> fault.leaderlessVariant().label())
            .filter(injectedKinds::contains)
            .orElse(selected);
  }

  /**
   * The name of the system, with the user's program or store description if there is one: {@code
   * exec db.yaml}.
   */
  public static String systemLabel(Deployment deployment) {
    String program =
        deployment.program().stream()
            .map(argument -> argument.substring(argument.lastIndexOf('/') + 1))
            .collect(Collectors.joining(" "));
    String shown =
        program.length() > PROGRAM_CHARS_MAX
            ? program.substring(0, PROGRAM_CHARS_MAX) + "..."
            : program;
    return shown.isEmpty() ? deployment.system() : deployment.system() + " " + shown;
  }
}
