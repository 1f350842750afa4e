package minos.report.terminal;

import static minos.time.Durations.readable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.report.FaultPeriod;
import minos.report.run.RunReport;
import minos.report.statistics.Availability;
import minos.report.statistics.FaultImpact;
import minos.report.statistics.OperationStatistics;

/** Formats the statistics of a run in lines of text. */
public final class StatisticsText {
  private static final int FAMILIES_MAX = 5;

  private StatisticsText() {}

  /**
   * Formats rate and latencies: {@code 100.4 ops/s · read p50 1.20 ms, p99 8.10 ms · write ...}.
   */
  static String operations(OperationStatistics statistics) {
    StringJoiner line =
        new StringJoiner(" · ")
            .add(String.format(Locale.ROOT, "%,.1f ops/s", statistics.opsPerSecond()));
    statistics
        .latencies()
        .forEach((f, latency) ->
            line.add(
                f
                    + " p50 "
                    + readable(latency.p50Nanos())
                    + ", p99 "
                    + readable(latency.p99Nanos())));
    return line.toString();
  }

  /**
   * Formats one line per family of faults: how many were requested, proven and healed, and the
   * recovery.
   */
  static List<String> faults(RunReport run) {
    Map<String, List<FaultPeriod>> families = new LinkedHashMap<>();
    for (FaultPeriod fault : run.faultPeriods()) {
      families.computeIfAbsent(fault.family(), family -> new ArrayList<>()).add(fault);
    }
    List<String> lines = new ArrayList<>();
    families.forEach((family, faults) -> lines.add(familyLine(family, faults, run.availability())));
    return lines;
  }

  /**
   * Formats {@code 31 injected (partition 17, kill 9, pause 5) · 12 leader changes}; empty without
   * faults.
   */
  static Optional<String> faultCounts(RunReport run) {
    if (run.faultPeriods().isEmpty()) {
      return Optional.empty();
    }
    List<FaultPeriod> proven =
        run.faultPeriods().stream().filter(fault -> fault.proof().proven()).toList();
    Map<String, Long> families =
        proven.stream()
            .collect(
                Collectors.groupingBy(FaultPeriod::family, TreeMap::new, Collectors.counting()));
    String suffix = families.size() > FAMILIES_MAX ? ", ...)" : ")";
    StringJoiner topFamilies = new StringJoiner(", ", " (", suffix).setEmptyValue("");
    families.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(FAMILIES_MAX)
        .forEach(family -> topFamilies.add(family.getKey() + " " + family.getValue()));
    return Optional.of(
        proven.size()
            + " injected"
            + topFamilies
            + CoverageText.leaderChanges(run.finished().coverage()).map(" · "::concat).orElse(""));
  }

  /** Like {@link #faults}, but sums all families into one line. */
  public static String allFaults(RunReport run) {
    return run.faultPeriods().isEmpty()
        ? "No fault was injected."
        : familyLine("Faults", run.faultPeriods(), run.availability());
  }

  private static String familyLine(
      String family, List<FaultPeriod> faults, Availability availability) {
    long proven = faults.stream().filter(fault -> fault.proof().proven()).count();
    long notApplicable = faults.stream().filter(fault -> !fault.proof().applicable()).count();
    long healed = faults.stream().filter(fault -> fault.proof().healed()).count();
    List<FaultPeriod> mergedPeriods = FaultPeriod.mergeOverlapping(faults);
    long activeNanos = mergedPeriods.stream().mapToLong(fault -> fault.to() - fault.from()).sum();
    return String.format(
        Locale.ROOT,
        "%s: %d requested%s, %d proven, %d healed, active for %s; %s",
        family,
        faults.size(),
        notApplicable == 0 ? "" : " (" + notApplicable + " not applicable)",
        proven,
        healed,
        readable(activeNanos),
        recovery(mergedPeriods, availability));
  }

  private static String recovery(List<FaultPeriod> faults, Availability availability) {
    long okDuringFaults = 0;
    long slowestRecoveryNanos = 0;
    for (FaultPeriod fault : faults) {
      FaultImpact impact = availability.impactOf(fault);
      okDuringFaults += impact.okDuring();
      OptionalLong nanosToFirstOk = impact.nanosToFirstOk();
      if (nanosToFirstOk.isEmpty()) {
        return String.format(Locale.ROOT, "%,d ops ok meanwhile, no recovery", okDuringFaults);
      }
      slowestRecoveryNanos = Math.max(slowestRecoveryNanos, nanosToFirstOk.getAsLong());
    }
    String time =
        slowestRecoveryNanos == 0 ? "at once" : "within " + readable(slowestRecoveryNanos);
    return String.format(Locale.ROOT, "%,d ops ok meanwhile, recovery %s", okDuringFaults, time);
  }
}
