package minos.cli.check.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.UnaryOperator;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.knossos.Knossos;
import minos.check.knossos.KnossosMissingException;
import minos.check.knossos.SecondOpinion;
import minos.cli.BadArguments;
import minos.cli.check.choice.CheckOptions;
import minos.cli.options.KnossosOptions;
import minos.history.Columns;
import minos.history.read.jepsen.JepsenResults;
import minos.recorded.ChosenChecker;
import minos.recorded.RecordedCheck.CheckerRunner;
import minos.report.terminal.VerdictLine;
import minos.results.VerdictJson;
import minos.run.TimedCheck;

/**
 * Checks histories with Minos, Knossos, or both.
 *
 * @param knossos empty if Knossos is not used
 */
public record HistoryChecker(CheckOptions options, Optional<Knossos> knossos) {

  /**
   * A verdict and the time it took.
   *
   * @param knossosNote a note on Knossos and its verdict; empty if Knossos did not run
   * @param jepsenVerdict the verdict that Jepsen stored beside the history, if any
   * @param hints suggested options that would make the history valid
   */
  public record CheckResult(
      Verdict verdict,
      long elapsedNanos,
      String knossosNote,
      Optional<JepsenResults> jepsenVerdict,
      List<String> hints) {
    public CheckResult(Verdict verdict, long elapsedNanos, String knossosNote) {
      this(
          verdict,
          elapsedNanos,
          knossosNote,
          /* jepsenVerdict= */ Optional.empty(),
          /* hints= */ List.of());
    }

    public CheckResult mapVerdict(UnaryOperator<Verdict> change) {
      return new CheckResult(
          change.apply(verdict), elapsedNanos, knossosNote, jepsenVerdict, hints);
    }

    CheckResult withHints(List<String> newHints) {
      return new CheckResult(verdict, elapsedNanos, knossosNote, jepsenVerdict, newHints);
    }

    /** The verdict with the hints as its first reasons. */
    public Verdict verdictWithHints() {
      return ViolationHints.prependReasons(hints, verdict);
    }

    /** A copy that includes Jepsen's verdict, for comparison. */
    public CheckResult withJepsenResults(Optional<JepsenResults> jepsenResults) {
      return new CheckResult(verdict, elapsedNanos, knossosNote, jepsenResults, hints);
    }

    /** The notes about Knossos and Jepsen, for the verdict line. */
    public String notes() {
      return knossosNote
          + jepsenVerdict
              .map(jepsenResults -> jepsenComparisonNote(jepsenResults, verdict.validity()))
              .orElse("");
    }
  }

  /** Minos and Knossos reached opposite verdicts, so one of them is wrong. */
  public static final class CheckersDisagree extends RuntimeException {
    private final transient SecondOpinion opinion;

    CheckersDisagree(String name, SecondOpinion opinion) {
      super(name + ": " + opinion.disagreementText());
      this.opinion = opinion;
    }

    public SecondOpinion opinion() {
      return opinion;
    }
  }

  /** The checks of one history, one for each of its readings. */
  public static final class Checks implements CheckerRunner<BadArguments> {
    private final HistoryChecker checker;
    private final String name;
    private final List<CheckResult> results = new ArrayList<>();

    /** Weak, since each reading of a long history needs much memory. */
    private final Map<Columns, Verdict> verdictsByReading = new WeakHashMap<>();

    /**
     * Prepares the checks of a history.
     *
     * @param name the history's name, for messages
     */
    public Checks(HistoryChecker checker, String name) {
      this.checker = checker;
      this.name = name;
    }

    @Override
    public Verdict check(Columns columns, Checker minosChecker) {
      results.add(checker.checkWithMinos(columns, minosChecker));
      return results.getLast().verdict();
    }

    @Override
    public Verdict check(Columns columns, ChosenChecker choice) throws BadArguments {
      results.add(checker.check(name, columns, choice));
      verdictsByReading.putIfAbsent(columns, results.getLast().verdict());
      return results.getLast().verdict();
    }

    /** The verdict on a reading for the most likely model, with a part for each object. */
    public Verdict mostLikelyModelVerdict(Columns columns) {
      return Objects.requireNonNull(verdictsByReading.get(columns));
    }

    /** Returns a result with the final verdict and the total time of all checks. */
    public CheckResult resultWith(Verdict verdict) {
      return new CheckResult(
          verdict,
          results.stream().mapToLong(CheckResult::elapsedNanos).sum(),
          results.getFirst().knossosNote());
    }
  }

  private CheckResult check(String name, Columns columns, ChosenChecker choice)
      throws BadArguments {
    return switch (options.algorithm()) {
      case AUTO, SEARCH -> checkWithMinos(columns, choice.checker());
      case KNOSSOS -> checkWithKnossos(columns, choice);
      case BOTH ->
          combine(
              name, checkWithMinos(columns, choice.checker()), checkWithKnossos(columns, choice));
    };
  }

  /** Checks a history with Minos alone. */
  public CheckResult checkWithMinos(Columns columns, Checker checker) {
    TimedCheck.TimedVerdict timed = new TimedCheck(options.limits()).check(columns, checker);
    return new CheckResult(timed.verdict(), timed.elapsedNanos(), /* knossosNote= */ "");
  }

  private CheckResult checkWithKnossos(Columns columns, ChosenChecker choice) throws BadArguments {
    try {
      TimedCheck.TimedVerdict timed =
          new TimedCheck(options.limits())
              .check(columns, options.forKnossos(choice.model()), knossos.orElseThrow());
      return new CheckResult(timed.verdict(), timed.elapsedNanos(), " · Knossos");
    } catch (KnossosMissingException e) {
      throw KnossosOptions.notInstalledError(e);
    }
  }

  /** Returns the worse verdict (invalid, then unknown, then valid); throws if they are opposite. */
  private static CheckResult combine(String name, CheckResult minos, CheckResult knossos) {
    SecondOpinion opinion = new SecondOpinion(minos.verdict(), knossos.verdict());
    String note =
        switch (opinion.comparison()) {
          case AGREES -> opinion.comparison().description();
          case UNDECIDED ->
              "Minos "
                  + verdictLabel(minos.verdict())
                  + ", Knossos "
                  + verdictLabel(knossos.verdict());
          case DIFFERS -> throw new CheckersDisagree(name, opinion);
        };
    return new CheckResult(
        opinion.combined(), minos.elapsedNanos() + knossos.elapsedNanos(), " · " + note);
  }

  private static String verdictLabel(Verdict verdict) {
    return VerdictLine.verdict(verdict.validity()).toLowerCase(Locale.ROOT);
  }

  /** Describes how a verdict compares with Jepsen's, for the verdict line. */
  private static String jepsenComparisonNote(JepsenResults jepsenResults, Validity validity) {
    String checkers =
        jepsenResults.failedCheckers().isEmpty()
            ? ""
            : " (" + String.join(", ", jepsenResults.failedCheckers()) + ")";
    if (VerdictJson.jepsenAgrees(jepsenResults, validity)) {
      return " · Jepsen's results.edn agrees";
    }
    boolean hasOnlyOverallVerdict = jepsenResults.fields().size() == 1;
    if (hasOnlyOverallVerdict) {
      return " · Jepsen's results.edn has no checker's result";
    }
    if (jepsenResults.hasStatelessModel()) {
      return " · Jepsen's results.edn used a stateless model, which accepts every history";
    }
    return jepsenResults.workloadValidity().equalsIgnoreCase(validity.name())
        ? " · Jepsen's results.edn agrees about the workload, but is "
            + jepsenResults.validity()
            + checkers
        : " · Jepsen's results.edn differs: " + jepsenResults.validity() + checkers;
  }
}
