package minos.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.runs.RunSummary;
import minos.schema.StoredJsonFormat;
import minos.schema.UnreadableJsonException;
import minos.suite.CaseReport;
import minos.suite.CaseStatus;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.FindingHistory;
import minos.suite.finding.Night;
import minos.suite.finding.TrackedFinding;
import minos.suite.report.FindingText;
import minos.suite.report.SuiteJson;
import minos.text.MinosCommandName;

/**
 * Shows each suite as tables: a row per finding or group of cases, a column per suite run. The CSS
 * class {@code s} marks a status, and {@code v} a verdict.
 */
final class SuitesPage {
  private static final int RUNS_MAX = 30;
  private static final int TIMESTAMP_CHARS = "2026-11-20 14:30".length();

  private static final List<CaseStatus> WORST_FIRST =
      List.of(
          CaseStatus.VIOLATION,
          CaseStatus.MISSED,
          CaseStatus.ERROR,
          CaseStatus.UNKNOWN,
          CaseStatus.QUARANTINED,
          CaseStatus.PASSED,
          CaseStatus.UNAVAILABLE,
          CaseStatus.NOT_RUN);

  private SuitesPage() {}

  static String render(Path results, QueryString query) throws IOException, FileAccessException {
    Map<String, List<SuiteRun>> suites = readSuites(results);
    MarkupWriter markup = PageLayout.begin("Suites");
    String nameFilter = query.getString("q");
    for (var suite : suites.entrySet()) {
      if (suite.getKey().contains(nameFilter)) {
        writeSuite(markup, suite.getKey(), suite.getValue());
      }
    }
    if (suites.isEmpty()) {
      markup.textTag(
          "p", "No suite has run yet. Run one with: " + MinosCommandName.get() + " suite FILE");
    }
    String legend =
        Stream.of(CaseStatus.values())
            .map(status -> symbol(status) + " " + status.label().replace('-', ' '))
            .collect(Collectors.joining(", "));
    Html.note(
        markup,
        legend
            + ". The newest run is on the left. A group of several cases shows the worst result,"
            + " and how many cases ran if some did not.");
    return Html.closePage(markup);
  }

  private static void writeSuite(MarkupWriter markup, String suite, List<SuiteRun> runs) {
    markup.textTag("h2", suite);
    var latestFinished = runs.stream().filter(run -> !run.verdict().isEmpty()).findFirst();
    if (latestFinished.isPresent() && !latestFinished.get().findings().isEmpty()) {
      writeFindings(markup, latestFinished.get().findings());
    }
    writeCaseGroups(markup, runs);
  }

  /**
   * Writes the table of findings, with a column per night, that is, per run of the suite. The data
   * comes from the findings folder, so it includes runs on other machines.
   */
  private static void writeFindings(MarkupWriter markup, List<TrackedFinding> findings) {
    List<Night> nights =
        findings.stream()
            .flatMap(it -> it.history().nights().stream())
            .map(FindingHistory.Entry::night)
            .distinct()
            .sorted(Comparator.comparing(Night::started).reversed())
            .toList();
    markup.open("div", "class", "wide").open("table", "class", "grid");
    markup.open("tr").textTag("th", "finding");
    nights.forEach(night -> markup.textTag("th", night.date(), "title", night.commit().orElse("")));
    markup.close();
    for (TrackedFinding finding : findings) {
      markup
          .open("tr")
          .open("td")
          .textTag("b", finding.status().label())
          .text(" " + finding.fingerprint() + " " + finding.title());
      markup.emptyTag("br").text(new FindingText(finding).commitRange()).close();
      for (Night night : nights) {
        markup.open("td");
        finding.history().nights().stream()
            .filter(it -> it.night().equals(night) && it.totalRate().runs() > 0)
            .map(FindingHistory.Entry::totalRate)
            .forEach(rate ->
                markup.textTag(
                    "span",
                    rate.failed() + "/" + rate.runs(),
                    "class",
                    rate.failed() > 0 ? "s violation" : "s passed",
                    "title",
                    "failed in " + rate.describe()));
        markup.close();
      }
      markup.close();
    }
    markup.close().close();
  }

  private static void writeCaseGroups(MarkupWriter markup, List<SuiteRun> runs) {
    markup.open("div", "class", "wide").open("table", "class", "grid");
    markup.open("tr");
    markup.textTag("th", "group");
    for (SuiteRun run : runs) {
      String started = run.started().replace('T', ' ');
      markup.open("th").text(started.substring(0, Math.min(TIMESTAMP_CHARS, started.length())));
      String verdict = run.verdict().isEmpty() ? "unfinished" : run.verdict();
      markup.emptyTag("br").textTag("span", verdict, "class", "v " + verdict);
      markup.close();
    }
    markup.close();
    Set<String> groups = new LinkedHashSet<>();
    runs.forEach(run -> groups.addAll(run.groups().keySet()));
    for (String group : groups) {
      markup.open("tr").textTag("td", group);
      runs.forEach(run -> writeCell(markup, run.groups().getOrDefault(group, List.of())));
      markup.close();
    }
    markup.close().close();
  }

  private static void writeCell(MarkupWriter markup, List<CaseReport> cases) {
    markup.open("td");
    if (!cases.isEmpty()) {
      CaseReport worst =
          Collections.min(cases, Comparator.comparingInt(it -> WORST_FIRST.indexOf(it.status())));
      long casesRun = cases.stream().filter(it -> it.status() != CaseStatus.NOT_RUN).count();
      boolean ranPartly = casesRun > 0 && casesRun < cases.size();
      String countSuffix = ranPartly ? " %,d of %,d".formatted(casesRun, cases.size()) : "";
      String symbol = symbol(worst.status()) + countSuffix;
      String tooltip =
          worst.status().label()
              + countSuffix
              + (casesRun <= 1 ? "" : " (the worst of " + casesRun + ")")
              + (worst.reason().isEmpty() ? "" : ": " + worst.reason());
      String cssClass = "s " + worst.status().label();
      List<String> attributes =
          new ArrayList<>(List.of("class", cssClass, "title", tooltip, "aria-label", tooltip));
      List<String> runs = worst.attempts().stream().flatMap(it -> it.folder().stream()).toList();
      if (!runs.isEmpty()) {
        attributes.addAll(List.of("href", PageLayout.reportUrl(runs.getLast())));
      }
      markup.textTag(runs.isEmpty() ? "span" : "a", symbol, attributes.toArray());
    }
    markup.close();
  }

  /** A symbol for each status, so that the grid does not depend on colour. */
  private static String symbol(CaseStatus status) {
    return switch (status) {
      case PASSED -> "✓";
      case VIOLATION -> "✗";
      case MISSED -> "!";
      case UNKNOWN -> "?";
      case ERROR -> "E";
      case QUARANTINED -> "Q";
      case UNAVAILABLE -> "–";
      case NOT_RUN -> "·";
    };
  }

  /**
   * One run of a suite.
   *
   * @param verdict empty if the run is not complete; the error if its file is unreadable
   * @param groups the cases that differ only in their seeds, by their title
   */
  private record SuiteRun(
      String started,
      String verdict,
      Map<String, List<CaseReport>> groups,
      List<TrackedFinding> findings) {}

  /**
   * The latest runs of each suite, the newest first, from {@code suites/<suite>/<time>/suite.json}.
   */
  private static Map<String, List<SuiteRun>> readSuites(Path results)
      throws IOException, FileAccessException {
    Map<String, List<SuiteRun>> suites = new TreeMap<>();
    Path root = results.resolve("suites");
    if (Files.isSymbolicLink(root)) {
      return suites;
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
    return suites;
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
