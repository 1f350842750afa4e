package minos.suite.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import minos.local.ShellText;
import minos.quarantine.Quarantine;
import minos.results.Scenario;
import minos.suite.SuiteReport;
import minos.suite.finding.FailureRate;
import minos.suite.finding.FindingHistory;
import minos.suite.finding.FindingStatus;
import minos.suite.finding.FindingSummary;
import minos.suite.finding.TrackedFinding;
import minos.text.MinosCommandName;

/** The words that all reports have for a finding. Its title may quote a server. */
public record FindingText(TrackedFinding finding) {
  private static final String BARS = "▁▂▃▄▅▆▇█";
  private static final int NIGHTS_SHOWN = 14;
  private static final int COMMIT_DIGITS = 8;

  /**
   * Such as {@code 1 new, 2 known}; empty if a suite has no findings, and nobody asked for them.
   */
  public static Optional<String> headline(FindingSummary summary) {
    if (summary.findings().isEmpty() && summary.folder().isEmpty()) {
      return Optional.empty();
    }
    List<FindingStatus> all = summary.findings().stream().map(TrackedFinding::status).toList();
    StringJoiner counts = new StringJoiner(", ");
    if (all.stream().noneMatch(FindingStatus::hasAppeared)) {
      counts.add("nothing new");
    }
    all.stream()
        .distinct()
        .forEach(it -> counts.add(Collections.frequency(all, it) + " " + it.label()));
    return Optional.of(counts.toString());
  }

  /** Names the store only if the suite has several. */
  public String title(SuiteReport report) {
    return (report.stores().size() > 1 ? finding.store() + ": " : "") + finding.example().inWords();
  }

  /**
   * A bar for the rate of each night, the latest last: {@code ·} if no run failed, {@code ?} if
   * there was none.
   */
  public String picture() {
    List<FindingHistory.Entry> nights = finding.history().nights();
    return nights.stream()
        .skip(Math.max(0, nights.size() - NIGHTS_SHOWN))
        .map(night -> bar(night.all()))
        .collect(Collectors.joining());
  }

  private static String bar(FailureRate rate) {
    if (rate.failed() == 0) {
      return rate.runs() == 0 ? "?" : "·";
    }
    return String.valueOf(
        BARS.charAt(Math.ceilDiv(BARS.length() * rate.failed(), rate.runs()) - 1));
  }

  /** In its latest night; for one that is gone, since its last failure. */
  public String rate() {
    FindingHistory history = finding.history();
    FailureRate rate =
        finding.isOpen()
            ? history.nights().getLast().all()
            : history.sinceLastFailure().sum(FindingHistory.Entry::all);
    return rate.runs() == 0 ? "not tested" : rate.inWords();
  }

  /** The commits among which it came, or went, as {@code git log} takes them. */
  public String commits() {
    TrackedFinding.Span span = finding.span();
    if (!finding.isOpen()) {
      return range(span.last().commit(), finding.history().nights().getLast().night().commit())
          .map("fixed in "::concat)
          .orElse("last seen " + span.last().date());
    }
    return range(span.lastCommitWithout(), span.first().commit())
        .map("introduced in "::concat)
        .or(() -> span.first().commit().map(first -> "since " + abbreviated(first) + " or earlier"))
        .orElse("since " + span.first().date());
  }

  private static Optional<String> range(Optional<String> after, Optional<String> last) {
    return after
        .filter(any -> !after.equals(last))
        .flatMap(from -> last.map(to -> abbreviated(from) + ".." + abbreviated(to)));
  }

  static String abbreviated(String commit) {
    return commit.substring(0, Math.min(COMMIT_DIGITS, commit.length()));
  }

  /** The command that runs its regression test, if it has one. */
  public Optional<String> replay(String command, String folder) {
    String file = String.join("/", folder, finding.fingerprint(), Scenario.FILE);
    return finding.example().scenario().map(any -> command + " replay " + ShellText.word(file));
  }

  /** What to do about one that fails the suite: lines to copy, by their labels. */
  public Map<String, String> nextSteps(SuiteReport report) {
    Map<String, String> steps = new LinkedHashMap<>();
    if (finding.isOpen() && finding.quarantine().isEmpty()) {
      report
          .tracked()
          .folder()
          .flatMap(folder -> replay(MinosCommandName.get(), folder))
          .ifPresent(command -> steps.put("replay", command));
      steps.put(
          Quarantine.KEY, Quarantine.lineToPaste(finding.fingerprint(), report.night().date()));
    }
    return steps;
  }
}
