package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.graph.Cycle;
import minos.check.anomaly.graph.CycleSearch;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/** Collects one check's violations, doubts (which make the verdict unknown) and notes. */
public final class CheckFindings {
  /** The anomaly name for violations without a specific name. */
  public static final String DEFAULT_ANOMALY = "miscount";

  private final ObjectHistory history;
  private final boolean strict;
  private final List<Reason> violations = new ArrayList<>();
  private final List<Reason> doubts = new ArrayList<>();
  private final List<Reason> notes = new ArrayList<>();

  /** The first problem that would have been a violation in strict mode. */
  private Optional<Reason> firstTolerated = Optional.empty();

  private int toleratedCount;

  /** The first counterexample of each anomaly. */
  private final Map<String, Counterexample> counterexamples = new LinkedHashMap<>();

  /** Creates empty findings in strict mode. */
  public CheckFindings(ObjectHistory history) {
    this(history, /* strict= */ true);
  }

  /**
   * Creates empty findings.
   *
   * @param strict whether {@link #reportOrNote} adds a violation instead of a note
   */
  public CheckFindings(ObjectHistory history, boolean strict) {
    this.history = history;
    this.strict = strict;
  }

  /**
   * Adds a violation without a counterexample.
   *
   * @param sentence a whole sentence
   */
  void addViolation(String sentence) {
    violations.add(Reason.of(sentence));
  }

  /**
   * Adds a violation that consists of the operations that its sentence {@linkplain
   * ObjectHistory#describe describes}. The first of them is the one that contradicts the others.
   */
  public void report(String format, @Nullable Object... arguments) {
    reportAnomaly(DEFAULT_ANOMALY, Reason.format(format, arguments));
  }

  /** Like {@link #report} in strict mode, and otherwise adds a note. */
  public void reportOrNote(String format, @Nullable Object... arguments) {
    if (strict) {
      report(format, arguments);
    } else {
      firstTolerated = firstTolerated.or(() -> Optional.of(Reason.format(format, arguments)));
      toleratedCount++;
    }
  }

  /** Like {@link #report}, for a check that distinguishes several anomalies. */
  public void reportAnomaly(String anomaly, Reason sentence) {
    int[] described = sentence.references().mapToInt(history::operationOf).toArray();
    addViolation(anomaly, sentence, described[0], described);
  }

  /**
   * Adds a violation whose operations are not just those that its sentence describes.
   *
   * @param offender the operation that contradicts the others
   */
  public void addViolation(Reason sentence, int offender, int... others) {
    addViolation(DEFAULT_ANOMALY, sentence, offender, others);
  }

  /** Adds a violation with a name, for a check that distinguishes several anomalies. */
  public void addViolation(String anomaly, Reason sentence, int offender, int... others) {
    if (!counterexamples.containsKey(anomaly)) {
      List<Operation> operations =
          IntStream.concat(IntStream.of(others), IntStream.of(offender))
              .sorted()
              .distinct()
              .mapToObj(history::operation)
              .toList();
      Certificate certificate =
          new Certificate.InProse(anomaly, operations, sentence, /* isTitled= */ false);
      counterexamples.put(
          anomaly,
          new Counterexample(history.operation(offender), /* possible= */ List.of(), certificate));
    }
    violations.add(sentence);
  }

  public void addDoubt(String sentence) {
    addDoubt(Reason.of(sentence));
  }

  public void addDoubt(Reason sentence) {
    doubts.add(sentence);
  }

  /**
   * Adds a possible cause right after the first violation, if any, since reports show few reasons.
   */
  void addHint(String sentence) {
    if (!violations.isEmpty()) {
      violations.add(1, Reason.of(sentence));
    }
  }

  /** Adds a note that does not change the verdict. */
  public void addNote(String sentence) {
    addNote(Reason.of(sentence));
  }

  public void addNote(Reason sentence) {
    notes.add(sentence);
  }

  Verdict verdict(String name) {
    List<Reason> reasons = new ArrayList<>(violations);
    reasons.addAll(doubts);
    reasons.addAll(notes);
    firstTolerated.ifPresent(first ->
        reasons.add(
            Reason.format(
                "A violation only with :strict%s: %s",
                toleratedCount == 1 ? "" : " (%,d times)".formatted(toleratedCount), first)));
    // One sub-verdict per additional anomaly, so that an already known bug cannot hide a new one.
    List<Verdict> otherAnomalies =
        counterexamples.values().stream()
            .skip(1)
            .map(counterexample ->
                new Verdict(
                    Validity.INVALID,
                    name,
                    /* reasons= */ List.of(),
                    /* parts= */ List.of(),
                    Optional.of(counterexample)))
            .toList();
    return new Verdict(
        validity(),
        name,
        Reasons.of(reasons),
        otherAnomalies,
        counterexamples.values().stream().findFirst());
  }

  private Validity validity() {
    if (!violations.isEmpty()) {
      return Validity.INVALID;
    }
    return doubts.isEmpty() ? Validity.VALID : Validity.UNKNOWN;
  }

  /**
   * Adds a violation if the ordering constraints form a cycle.
   *
   * @param format the message, with a placeholder for the cycle's operations
   * @param order the constraints, in the graph type of the transaction checkers: each operation
   *     takes the place of a transaction, and each constraint is a {@link DependencyGraph#WR} edge
   */
  public void checkAcyclic(
      String format, DependencyGraph.Builder order, Function<Integer, Reason> describe) {
    FilteredDependencyGraph graph =
        new FilteredDependencyGraph(order.build(), DependencyGraph.WR, /* hasSnapshots= */ false);
    for (Cycle found : new CycleSearch(graph, DependencyGraph.WR).findCycles(/* maxCycles= */ 1)) {
      List<Integer> operations = found.transactions();
      addViolation(
          Reason.format(format, Reason.join(", ", operations.stream().map(describe).toList())),
          /* offender= */ Collections.max(operations),
          operations.stream().mapToInt(Integer::intValue).toArray());
    }
  }

  /** Returns the successful reads in order of completion, and adds a doubt if there are none. */
  public List<Integer> okReadsOrAddDoubt() {
    List<Integer> reads = history.okOperationsInCompletionOrder("read");
    if (reads.isEmpty()) {
      addDoubt("Not checked: no read completed.");
    }
    return reads;
  }
}
