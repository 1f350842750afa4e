package minos.suite;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.suite.finding.Night;

/** Merges the reports of shards into one. */
public final class ShardMerger {
  private ShardMerger() {}

  /**
   * Merges the reports into one with the cases of all shards. A missing or unfinished shard is
   * reported as a problem, since cases that did not run have not passed.
   *
   * @param shardReports the reports of the shards, in any order; at least one
   * @throws IllegalArgumentException if they are not shards of the same suite
   */
  public static SuiteReport merge(List<SuiteReport> shardReports) {
    Map<Integer, SuiteReport> byIndex = new HashMap<>();
    SuiteReport firstReport = shardReports.getFirst();
    int count = shard(firstReport).count();
    for (SuiteReport shardReport : shardReports) {
      if (!shardReport.request().digest().equals(firstReport.request().digest())
          || shard(shardReport).count() != count) {
        throw new IllegalArgumentException(
            "%s and %s are not shards of the same suite; run all shards with the same file and options"
                .formatted(shardName(firstReport), shardName(shardReport)));
      }
      long distinctCommits =
          Stream.of(firstReport, shardReport)
              .flatMap(it -> it.findingSummary().commit().stream())
              .map(commit -> commit.replace(Night.DIRTY, ""))
              .distinct()
              .count();
      if (distinctCommits > 1) {
        throw new IllegalArgumentException(
            "%s and %s have tested different commits; run all shards on the same one"
                .formatted(shardName(firstReport), shardName(shardReport)));
      }
      SuiteReport duplicate = byIndex.put(shard(shardReport).index(), shardReport);
      if (duplicate != null) {
        throw new IllegalArgumentException(
            shardName(shardReport) + " is given twice; name each shard once");
      }
    }
    List<String> problems = new ArrayList<>();
    List<CaseReport> cases = new ArrayList<>();
    for (int index = 1; index <= count; index++) {
      SuiteReport shardReport = byIndex.get(index);
      if (shardReport == null) {
        problems.add("Shard " + index + "/" + count + " is missing.");
        continue;
      }
      if (!shardReport.complete()) {
        problems.add("Shard " + index + "/" + count + " did not finish.");
      }
      // Whether enough cases ran is decided below, for all shards together.
      shardReport.problems().stream()
          .filter(each -> !problems.contains(each) && !shardReport.notRunProblems().contains(each))
          .forEach(problems::add);
      cases.addAll(shardReport.cases());
    }
    return merged(firstReport, shardReports, problems, cases).withNotRunProblems();
  }

  private static SuiteReport merged(
      SuiteReport firstReport,
      List<SuiteReport> shardReports,
      List<String> problems,
      List<CaseReport> cases) {
    return new SuiteReport(
        firstReport.request().withoutShard(),
        shardReports.stream()
            .map(SuiteReport::started)
            .min(Comparator.naturalOrder())
            .orElse(Instant.MIN),
        shardReports.stream()
            .map(SuiteReport::wallTime)
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO),
        /* complete= */ true,
        firstReport.versions(),
        problems,
        cases,
        firstReport.findingSummary());
  }

  private static SuiteShard shard(SuiteReport shardReport) {
    return shardReport.request().shard().orElse(new SuiteShard(/* index= */ 1, /* count= */ 1));
  }

  private static String shardName(SuiteReport shardReport) {
    return shardReport.request().suite()
        + shardReport.request().shard().map(shard -> " " + shard.label()).orElse("");
  }
}
