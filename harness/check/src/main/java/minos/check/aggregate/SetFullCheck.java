package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import minos.check.proof.Reason;

/**
 * Jepsen's {@code set-full} checker: checks that no added element is missing in later reads of the
 * set. An element is known from the end of its successful addition, or of the first read that found
 * it. Its last read is the one that began last among those that ended after its addition began. If
 * that read found the element, it is stable; if not, and the element was known before, it is lost;
 * otherwise it is undecided.
 *
 * <p>Lost elements make the history invalid, and without a stable one it is unknown. A stable
 * element is stale if some read lacked it that began after it was known; that is a violation only
 * if the set must be linearizable. Takes near-linear time.
 */
final class SetFullCheck {
  private static final List<String> OPERATIONS = List.of("add", "broadcast", "read");
  private static final int NEVER = -1;

  private final ObjectHistory history;
  private final AddOperationFinder added;
  private final CheckFindings findings;
  private final Map<Object, Trace> traces = new LinkedHashMap<>();

  /** Successful reads in order of invocation. */
  private final List<Integer> reads;

  /** The invocations of the successful reads, in the same order. */
  private final int[] readInvocations;

  /**
   * The reads by the time of their end; leaves out a read if another one both began later and ended
   * later.
   */
  private final TreeMap<Integer, Integer> readsByCompletion = new TreeMap<>();

  private final List<Trace> lost = new ArrayList<>();
  private final List<Trace> stale = new ArrayList<>();
  private final List<Trace> undecided = new ArrayList<>();
  private boolean anyStable;

  private SetFullCheck(ObjectHistory history, boolean strict) {
    this.history = history;
    this.added = new AddOperationFinder(history);
    this.findings = new CheckFindings(history, strict);
    this.reads =
        history.okByCompletion("read").stream()
            .sorted(Comparator.comparingInt(history::invoked))
            .toList();
    this.readInvocations = reads.stream().mapToInt(history::invoked).toArray();
  }

  /** What the operations have shown of an element since its last addition began. */
  private static final class Trace {
    private final Object element;
    private final int added;

    /** The operation whose end first proves that the set contained the element. */
    private int provenBy = NEVER;

    /** Invocation of the last read that found the element. */
    private int lastFoundAt = NEVER;

    /** Number of reads that found the element and began after it was known. */
    private int confirmingReads;

    private Trace(Object element, int added) {
      this.element = element;
      this.added = added;
    }
  }

  /**
   * Checks the history of a set.
   *
   * @param linearizable whether each read must find the elements known before it began
   * @param strict whether every read is checked against the additions made by then
   */
  static CheckFindings of(ObjectHistory history, boolean linearizable, boolean strict) {
    history.validateEach("set-full", OPERATIONS, operation -> {});
    SetFullCheck set = new SetFullCheck(history, strict);
    for (int event : history.events()) {
      set.onEvent(event >> 1, (event & 1) == 1);
    }
    set.reads.forEach(read -> set.added.checkRead(read, set.list(read), set.findings));
    set.indexLatestReads();
    set.traces.values().forEach(set::classify);
    set.reportFindings(linearizable);
    return set.findings;
  }

  private List<?> list(int read) {
    return history.resultList(read).orElse(List.of());
  }

  private void onEvent(int operation, boolean isCompletion) {
    if (history.f(operation).equals("read")) {
      if (isCompletion && history.isOk(operation)) {
        new HashSet<>(list(operation)).forEach(element -> markFound(element, operation));
      }
    } else if (!isCompletion) {
      Object element = history.element(operation);
      added.add(operation);
      traces.put(element, new Trace(element, history.invoked(operation)));
    } else if (history.isOk(operation)) {
      markKnown(Objects.requireNonNull(traces.get(history.element(operation))), operation);
    }
  }

  private static void markKnown(Trace trace, int operation) {
    trace.provenBy = trace.provenBy == NEVER ? operation : trace.provenBy;
  }

  private void markFound(Object element, int read) {
    Trace trace = traces.get(element);
    if (trace != null) {
      markKnown(trace, read);
      trace.lastFoundAt = Math.max(trace.lastFoundAt, history.invoked(read));
      trace.confirmingReads += history.completed(trace.provenBy) < history.invoked(read) ? 1 : 0;
    }
  }

  private void indexLatestReads() {
    int end = NEVER;
    for (int read : reads.reversed()) {
      if (history.completed(read) > end) {
        end = history.completed(read);
        readsByCompletion.put(end, read);
      }
    }
  }

  private Optional<Integer> lastRead(Trace trace) {
    return Optional.ofNullable(readsByCompletion.higherEntry(trace.added)).map(Map.Entry::getValue);
  }

  private void classify(Trace trace) {
    if (trace.provenBy == NEVER) {
      return;
    }
    int last = lastRead(trace).map(history::invoked).orElse(NEVER);
    int known = history.completed(trace.provenBy);
    if (last != NEVER && trace.lastFoundAt == last) {
      anyStable = true;
      if (trace.confirmingReads < countReadsAfter(known)) {
        stale.add(trace);
      }
    } else {
      (known < last ? lost : undecided).add(trace);
    }
  }

  /** Number of reads that began after an event. */
  private int countReadsAfter(int event) {
    int before = -Arrays.binarySearch(readInvocations, event) - 1;
    return readInvocations.length - before;
  }

  private void reportFindings(boolean linearizable) {
    if (!lost.isEmpty()) {
      reportViolation("Lost", lost, lastRead(lost.getFirst()).orElseThrow());
    } else if (!anyStable) {
      findings.addDoubt(
          reads.isEmpty()
              ? "Not checked: no read completed."
              : "Not checked: no added element was found by the last read after its addition.");
    }
    if (!stale.isEmpty() && linearizable) {
      reportViolation("Missing for a time", stale, firstStaleRead(stale.getFirst()));
    } else if (!stale.isEmpty()) {
      findings.addNote(
          "Missing for a time, but found in the end: %s."
              .formatted(ObjectHistory.summarize(elements(stale))));
      noteFinalReads();
    }
    if (!undecided.isEmpty()) {
      findings.addNote(
          "Undecided, since no read began after they were added: %s."
              .formatted(ObjectHistory.summarize(elements(undecided))));
    }
  }

  /**
   * Only the read that began last decides here, although another node may still lack an element.
   */
  private void noteFinalReads() {
    List<FinalReads.FinalValue> last =
        history.columns().keys() == 1 ? FinalReads.of(history) : List.of();
    last.stream()
        .filter(finalValue ->
            !new HashSet<Object>(list(finalValue.read())).containsAll(elements(stale)))
        .findFirst()
        .ifPresent(finalValue ->
            findings.addNote(
                Reason.of(
                        "A violation only with --checks broadcast: %s is a final read, and still"
                            + " lacks some.")
                    .formatted(history.describe(finalValue.read()))));
  }

  /** A read that lacks the element although it was known before the read began. */
  private int firstStaleRead(Trace trace) {
    return reads.stream()
        .filter(read -> history.invoked(read) > history.completed(trace.provenBy))
        .filter(read -> !list(read).contains(trace.element))
        .findFirst()
        .orElseThrow();
  }

  private static List<?> elements(List<Trace> traces) {
    return traces.stream().map(trace -> trace.element).toList();
  }

  private void reportViolation(String what, List<Trace> traces, int read) {
    Trace first = traces.getFirst();
    findings.addViolation(
        Reason.of("%s: %s. %s was certainly there after %s, but %s did not find it.")
            .formatted(
                what,
                ObjectHistory.summarize(elements(traces)),
                first.element,
                history.describe(first.provenBy),
                history.describe(read)),
        read,
        first.provenBy);
  }
}
