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

/** The findings of one check: violations, open questions, and notes. */
public final class CheckFindings {
  /** The anomaly of checks that have no names for their violations. */
  public static final String UNNAMED = "miscount";

  private final ObjectHistory part;
  private final boolean strict;
  private final List<Reason> wrong = new ArrayList<>();
  private final List<Reason> unsure = new ArrayList<>();
  private final List<Reason> notes = new ArrayList<>();
  private Optional<Reason> firstAllowed = Optional.empty();
  private int allowed;

  /** The first of each anomaly. */
  private final Map<String, Counterexample> shown = new LinkedHashMap<>();

  /** Creates the findings of a check without options. */
  public CheckFindings(ObjectHistory part) {
    this(part, true);
  }

  /**
   * @param strict whether a {@link #finding} is a violation
   */
  public CheckFindings(ObjectHistory part, boolean strict) {
    this.part = part;
    this.strict = strict;
  }

  /**
   * @param sentence a whole sentence
   */
  void wrong(String sentence) {
    wrong.add(Reason.of(sentence));
  }

  /**
   * Adds a violation by the numbers of its operations.
   *
   * @param refused the operation that cannot be right beside the others
   */
  public void wrong(Reason sentence, int refused, int... others) {
    wrong(UNNAMED, sentence, refused, others);
  }

  /** The same, for a check that tells several anomalies apart. */
  public void wrong(String anomaly, Reason sentence, int refused, int... others) {
    if (!shown.containsKey(anomaly)) {
      List<Operation> core =
          IntStream.concat(IntStream.of(others), IntStream.of(refused))
              .sorted()
              .distinct()
              .mapToObj(part::operation)
              .toList();
      Certificate told = new Certificate.Told(anomaly, core, sentence, false);
      shown.put(anomaly, new Counterexample(part.operation(refused), List.of(), told));
    }
    wrong.add(sentence);
  }

  /** Adds a deviation that only the strict form of the check reports as a violation. */
  public void finding(Reason sentence, int refused, int... others) {
    if (strict) {
      wrong(sentence, refused, others);
    } else {
      firstAllowed = firstAllowed.or(() -> Optional.of(sentence));
      allowed++;
    }
  }

  public void unsure(String sentence) {
    unsure(Reason.of(sentence));
  }

  public void unsure(Reason sentence) {
    unsure.add(sentence);
  }

  /** Adds a note that does not change the verdict. */
  public void note(String sentence) {
    note(Reason.of(sentence));
  }

  public void note(Reason sentence) {
    notes.add(sentence);
  }

  Verdict verdict(String name) {
    List<Reason> reasons = new ArrayList<>(wrong);
    reasons.addAll(unsure);
    reasons.addAll(notes);
    firstAllowed.ifPresent(first ->
        reasons.add(
            Reason.of("A violation only with :strict%s: %s")
                .formatted(allowed == 1 ? "" : " (%,d times)".formatted(allowed), first)));
    Validity validity =
        !wrong.isEmpty() ? Validity.INVALID : unsure.isEmpty() ? Validity.VALID : Validity.UNKNOWN;
    // Each further anomaly is a part, so that a known one cannot hide it.
    List<Verdict> further =
        shown.values().stream()
            .skip(1)
            .map(it -> new Verdict(Validity.INVALID, name, List.of(), List.of(), Optional.of(it)))
            .toList();
    return new Verdict(
        validity, name, Reasons.of(reasons), further, shown.values().stream().findFirst());
  }

  /**
   * Adds a violation if operations must come before each other in a cycle.
   *
   * @param format with a place for the operations of a short cycle
   * @param order its edges are of the kind {@link DependencyGraph#WR}
   */
  public void wrongIfCyclic(
      String format, DependencyGraph.Builder order, Function<Integer, Reason> describe) {
    FilteredDependencyGraph graph =
        new FilteredDependencyGraph(order.build(), DependencyGraph.WR, false);
    for (Cycle found : new CycleSearch(graph, DependencyGraph.WR).cycles(1)) {
      List<Integer> cycle = found.transactions();
      wrong(
          Reason.of(format).formatted(Reason.join(", ", cycle.stream().map(describe).toList())),
          Collections.max(cycle),
          cycle.stream().mapToInt(Integer::intValue).toArray());
    }
  }

  /** The successful reads in the order in which they ended; without any, the verdict is open. */
  public List<Integer> requireReads() {
    List<Integer> reads = part.okByEnd("read");
    if (reads.isEmpty()) {
      unsure("Not checked: no read completed.");
    }
    return reads;
  }
}
