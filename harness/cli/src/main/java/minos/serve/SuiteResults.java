package minos.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.runs.RunSummary;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import minos.suite.CaseReport;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.TrackedFinding;
import minos.suite.report.SuiteJson;

/**
 * The results of all suites, from {@code suites/<suite>/<time>/suite.json}.
 *
 * @param bySuite the latest runs of each suite, the newest first
 */
record SuiteResults(Map<String, List<SuiteRun>> bySuite) {
  private static final int RUNS_MAX = 30;

  /**
   * One run of a suite.
   *
   * @param verdict empty if the run is not complete; the error if its file is unreadable
   * @param groups the cases that differ only in their seeds, by their title
   */
  record SuiteRun(
      String started,
      String verdict,
      Map<String, List<CaseReport>> groups,
      List<TrackedFinding> findings) {}

  static SuiteResults of(Path results) throws IOException, FileAccessException {
    Map<String, List<SuiteRun>> suites = new TreeMap<>();
    Path root = results.resolve("suites");
    if (Files.isSymbolicLink(root)) {
      return new SuiteResults(suites);
    }
    for (Path suite : RunFolder.foldersIn(root)) {
      List<SuiteRun> runs = new ArrayList<>();
      for (Path run : RunFolder.foldersIn(suite).reversed().stream().limit(RUNS_MAX).toList()) {
        Path file = run.resolve(StoredJsonFormat.SUITE.fileName());
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          runs.add(read(run, Files.readString(file)));
        }
      }
      if (!runs.isEmpty()) {
        suites.put(suite.getFileName().toString(), runs);
      }
    }
    return new SuiteResults(suites);
  }

  /**
   * Parses a suite run. If it is unreadable, the result has no groups and its verdict holds the
   * error.
   */
  private static SuiteRun read(Path folder, String text) {
    String started = RunSummary.startTimeOf(folder.getFileName().toString());
    try {
      return toSuiteRun(SuiteJson.read(StoredJsonFormat.SUITE.fileName(), text));
    } catch (UnreadableJsonException e) {
      String reason = e.isVersionUnknown() ? "written by a newer version of Minos" : "damaged";
      return new SuiteRun(started, reason, Map.of(), List.of());
    } catch (IllegalArgumentException e) {
      return new SuiteRun(started, "damaged", Map.of(), List.of());
    }
  }

  private static SuiteRun toSuiteRun(SuiteReport report) {
    Map<String, List<CaseReport>> groups =
        report.cases().stream()
            .collect(
                Collectors.groupingBy(
                    each -> groupTitle(each.testCase()), LinkedHashMap::new, Collectors.toList()));
    String verdict = report.complete() ? report.verdict().label() : "";
    return new SuiteRun(
        report.started().toString(), verdict, groups, report.findingSummary().findings());
  }

  /** The title of a group: {@code raft-kv register kill,pause x5 in sim 30s}. */
  private static String groupTitle(SuiteCase suiteCase) {
    return "%s %s %s"
        .formatted(
            suiteCase.option(SuiteCase.SYSTEM),
            suiteCase.option(SuiteCase.WORKLOAD),
            suiteCase.nameWithoutSeeds())
        .strip();
  }
}
