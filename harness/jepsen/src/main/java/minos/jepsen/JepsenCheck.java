package minos.jepsen;

import clojure.lang.IFn;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.anomaly.transaction.InitialValues;
import minos.check.anomaly.transaction.TransactionParser;
import minos.check.linear.Linearizability;
import minos.history.Columns;
import minos.model.Model;
import minos.model.NilReads;
import minos.recorded.CheckerChoice;
import minos.report.html.markup.MarkupWriter;
import minos.report.html.markup.StyleSheet;
import minos.report.picture.Contradiction;
import minos.report.picture.ContradictionChart;
import minos.report.picture.RecordedTimes;

/** The check of a history of op maps. A malformed history throws IllegalArgumentException. */
public record JepsenCheck(Columns columns, Verdict verdict) {
  private static final int CHARTS_MAX = 10;

  /** Checks against a Knossos model; {@code SuiteModel} describes the two functions. */
  public static JepsenCheck linearizable(
      Object model, IFn step, IFn refusal, Iterable<?> history, Budget budget) {
    Optional<StandardModel> standard = StandardModel.of(model);
    // A suite's own model may relate the keys to each other, so it gets whole tuples.
    boolean splitsTuples = standard.isPresent() && OpMapConverter.hasOnlyTuples(history);
    if (standard.isPresent()) {
      OpMapConverter converter = new OpMapConverter(splitsTuples);
      Columns columns =
          converter.convert(
              history, (op, value) -> standard.get().encode(converter.ids(), op, value));
      Optional<Model<?>> builtIn = standard.get().equivalent(model, converter.ids(), columns);
      if (builtIn.isPresent()) {
        return check(builtIn.get(), columns, budget);
      }
    }
    SuiteModel own = new SuiteModel(model, step, refusal, /* getsWholeOps= */ false);
    JepsenCheck check = search(own, history, splitsTuples, budget);
    return own.needsWholeOps()
        ? search(
            new SuiteModel(model, step, refusal, /* getsWholeOps= */ true),
            history,
            splitsTuples,
            budget)
        : check;
  }

  private static JepsenCheck search(
      SuiteModel model, Iterable<?> history, boolean splitsTuples, Budget budget) {
    OpMapConverter converter = new OpMapConverter(splitsTuples);
    return check(
        model,
        converter.convert(
            history, (op, value) -> converter.ids().ofUnconverted(model.argument(op, value))),
        budget);
  }

  private static JepsenCheck check(Model<?> model, Columns columns, Budget budget) {
    Checker checker =
        CheckerChoice.defaults().fastestChecker(Linearizability.ofRecorded(model), columns);
    return new JepsenCheck(
        columns,
        columns.count(Columns.OK) == 0
            ? Verdict.valid(checker.name())
            : run(checker, columns, budget));
  }

  /**
   * Checks transactions.
   *
   * @param isOneKey whether the history is one of many, and so may have no successful read
   */
  public static JepsenCheck transactions(
      List<ElleRequirement> requirements, boolean isOneKey, Iterable<?> history, Budget budget) {
    OpMapConverter converter = new OpMapConverter(/* splitsTuples= */ false);
    Columns columns =
        converter.convert(history, (op, value) -> converter.ids().ofTransaction(value));
    if (isOneKey && !hasReads(columns)) {
      return new JepsenCheck(columns, Verdict.valid("transactions"));
    }
    Map<Isolation, Verdict> byLevel = new HashMap<>();
    Function<Isolation, Verdict> checkOnce =
        level ->
            byLevel.computeIfAbsent(
                level, unused -> run(new IsolationChecker(level), columns, budget));
    return new JepsenCheck(
        columns,
        Verdict.of(
            "transactions",
            requirements.stream().map(it -> it.check(checkOnce)).distinct().toList()));
  }

  private static boolean hasReads(Columns columns) {
    return TransactionParser.parse(
            columns, columns.operations(), new InitialValues(null, NilReads.ABSENT), "txn")
        .hasReads();
  }

  private static Verdict run(Checker checker, Columns columns, Budget budget) {
    return ComposedChecker.verdictOrUnknown(checker.name(), () -> checker.check(columns, budget));
  }

  public boolean hasSuccess() {
    return columns.count(Columns.OK) > 0;
  }

  /** The names of the anomalies: the worst one of each key or level. */
  public List<String> anomalies() {
    return Verdicts.counterexamples(verdict)
        .map(it -> it.certificate().anomalyName())
        .distinct()
        .toList();
  }

  /**
   * The history's own op maps for the smallest contradiction: first the operation that fits no
   * order, then all that take part. An operation is given by its completion, if it has one.
   */
  public List<Object> contradiction(Iterable<?> history) {
    List<Long> indexes =
        Verdicts.counterexamples(verdict)
            .min(Comparator.comparingInt(it -> it.core().size()))
            .stream()
            .flatMap(it -> Stream.concat(Stream.of(it.refused()), it.core().stream()))
            .map(it -> it.completion().orElse(it.invocation()).index())
            .toList();
    Map<Long, Object> ops = OpMapConverter.find(history, Set.copyOf(indexes));
    return indexes.stream().map(index -> Objects.requireNonNull(ops.get(index))).toList();
  }

  /** An HTML page that draws and explains the violations. */
  public String page() {
    String title = "Minos: the history is invalid";
    MarkupWriter page = new MarkupWriter().open("html", "lang", "en").open("head");
    page.emptyTag("meta", "charset", "utf-8").textTag("title", title).style(StyleSheet.CSS).close();
    page.open("body").open("main").textTag("h1", title);
    verdict.reasons().forEach(reason -> page.textTag("p", reason));
    RecordedTimes times = RecordedTimes.forCharts(columns);
    for (Contradiction found : Contradiction.all(verdict).stream().limit(CHARTS_MAX).toList()) {
      String svg = ContradictionChart.toSvg(times.forDisplay(found), /* faults= */ List.of());
      page.textTag("h2", found.anomaly() + (found.key() == null ? "" : " on key " + found.key()));
      page.emptyTag(
          "img",
          "alt",
          found.sentence(),
          "src",
          "data:image/svg+xml;base64,"
              + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8)));
      found.details().explanation().get().forEach(step -> page.textTag("p", step));
    }
    return page.close().close().close().document();
  }
}
