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
import minos.history.Events;

/**
 * Jepsen's {@code set-full} checker: checks that added elements appear in later reads. An element
 * is <em>known</em> once its add succeeds or a read returns it. Among the reads that overlap or
 * follow the add, the one invoked last classifies the element: it is <em>stable</em> if that read
 * has it, <em>lost</em> if the read lacks it although it was already known, and otherwise
 * undecided.
 *
 * <p>The verdict is invalid if an element is lost, and unknown if none is stable. A stable element
 * is <em>stale</em> if a read missed it after it became known. That is a violation only if the set
 * must be linearizable. The check takes near-linear time.
 */
final class SetFullCheck {
  private static final List<String> OPERATIONS = List.of("add", "broadcast", "read");
  private static final int NO_OPERATION = -1;
  private static final int NEVER = -1;

  private final ObjectHistory history;
  private final AddsByElement additions;
  private final CheckFindings findings;
  private final Map<Object, ElementTrace> traces = new LinkedHashMap<>();

  /** Successful reads in order of invocation. */
  private final List<Integer> reads;

  /** The position in the history at which each of {@link #reads} was invoked. */
  private final int[] readInvocations;

  /**
   * The reads by the position of their completion. Omits a read if another read was both invoked
   * and completed later.
   */
  private final TreeMap<Integer, Integer> latestReadsByCompletion = new TreeMap<>();

  private final List<ElementTrace> lost = new ArrayList<>();
  private final List<ElementTrace> stale = new ArrayList<>();
  private final List<ElementTrace> undecided = new ArrayList<>();
  private boolean anyStable;

  private SetFullCheck(ObjectHistory history, boolean strict) {
    this.history = history;
    this.additions = new AddsByElement(history);
    this.findings = new CheckFindings(history, strict);
    this.reads =
        history.okOperationsInCompletionOrder("read").stream()
            .sorted(Comparator.comparingInt(history::invokedAt))
            .toList();
    this.readInvocations = reads.stream().mapToInt(history::invokedAt).toArray();
  }

  /**
   * The observations of an element since its first add was invoked. Jepsen starts over with each
   * add, so that a repeated one hides a loss.
   */
  private static final class ElementTrace {
    private final Object element;
    private final int addInvokedAt;

    /** The first completed operation that proves the element was in the set. */
    private int provenBy = NO_OPERATION;

    /** The event position of the invocation of the last read that found the element. */
    private int lastFoundAt = NEVER;

    /** Number of reads that found the element and began after it was known. */
    private int confirmingReads;

    private ElementTrace(Object element, int addInvokedAt) {
      this.element = element;
      this.addInvokedAt = addInvokedAt;
    }
  }

  /**
   * Checks the history of a set.
   *
   * @param linearizable whether each read must find the elements known before it began
   * @param strict whether to also check every read against the adds so far
   */
  static CheckFindings run(ObjectHistory history, boolean linearizable, boolean strict) {
    history.requireSupportedOperations("set-full", OPERATIONS);
    SetFullCheck check = new SetFullCheck(history, strict);
    for (int event : history.events()) {
      check.onEvent(Events.operationOf(event), Events.isCompletion(event));
    }
    check.reads.forEach(
        read -> check.additions.checkRead(read, check.elementsRead(read), check.findings));
    check.indexLatestReads();
    check.traces.values().forEach(check::classify);
    check.reportFindings(linearizable);
    return check.findings;
  }

  private List<?> elementsRead(int read) {
    return history.resultElements(read);
  }

  private void onEvent(int operation, boolean isCompletion) {
    if (history.f(operation).equals("read")) {
      if (isCompletion && history.isOk(operation)) {
        new HashSet<>(elementsRead(operation)).forEach(element -> markFound(element, operation));
      }
    } else if (!isCompletion) {
      Object element = history.nonNullArgument(operation);
      additions.recordAdd(operation);
      traces.putIfAbsent(element, new ElementTrace(element, history.invokedAt(operation)));
    } else if (history.isOk(operation)) {
      markKnown(Objects.requireNonNull(traces.get(history.nonNullArgument(operation))), operation);
    }
  }

  private static void markKnown(ElementTrace trace, int operation) {
    if (trace.provenBy == NO_OPERATION) {
      trace.provenBy = operation;
    }
  }

  private void markFound(Object element, int read) {
    ElementTrace trace = traces.get(element);
    if (trace != null) {
      markKnown(trace, read);
      trace.lastFoundAt = Math.max(trace.lastFoundAt, history.invokedAt(read));
      if (history.precedes(trace.provenBy, read)) {
        trace.confirmingReads++;
      }
    }
  }

  private void indexLatestReads() {
    int latestCompletion = NEVER;
    for (int read : reads.reversed()) {
      if (history.completedAt(read) > latestCompletion) {
        latestCompletion = history.completedAt(read);
        latestReadsByCompletion.put(latestCompletion, read);
      }
    }
  }

  /** The last-invoked read among those that completed after the element's add began. */
  private Optional<Integer> lastRead(ElementTrace trace) {
    return Optional.ofNullable(latestReadsByCompletion.higherEntry(trace.addInvokedAt))
        .map(Map.Entry::getValue);
  }

  private void classify(ElementTrace trace) {
    if (trace.provenBy == NO_OPERATION) {
      return;
    }
    int lastReadAt = lastRead(trace).map(history::invokedAt).orElse(NEVER);
    int knownAt = history.completedAt(trace.provenBy);
    boolean isInLastRead = lastReadAt != NEVER && trace.lastFoundAt == lastReadAt;
    if (isInLastRead) {
      anyStable = true;
      if (trace.confirmingReads < countReadsAfter(knownAt)) {
        stale.add(trace);
      }
    } else if (knownAt < lastReadAt) {
      lost.add(trace);
    } else {
      undecided.add(trace);
    }
  }

  /** Number of reads that began after a completion. */
  private int countReadsAfter(int completion) {
    // A completion is never among the invocations, so the search returns -insertionPoint - 1.
    int readsBefore = -Arrays.binarySearch(readInvocations, completion) - 1;
    return readInvocations.length - readsBefore;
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
      noteIncompleteFinalRead();
    }
    if (!undecided.isEmpty()) {
      findings.addNote(
          "Undecided, since no read began after they were added: %s."
              .formatted(ObjectHistory.summarize(elements(undecided))));
    }
  }

  /**
   * Adds a note if one of the {@link FinalReads} still lacks a stale element. The verdict misses
   * this, since it uses only the last invoked read.
   */
  private void noteIncompleteFinalRead() {
    List<FinalReads.FinalValue> finalValues =
        history.columns().keys() == 1 ? FinalReads.finalValues(history) : List.of();
    finalValues.stream()
        .filter(finalValue ->
            !new HashSet<Object>(elementsRead(finalValue.read())).containsAll(elements(stale)))
        .findFirst()
        .ifPresent(finalValue ->
            findings.addNote(
                Reason.format(
                    "A violation only with --checks broadcast: %s is a final read, and still"
                        + " lacks some.",
                    history.describe(finalValue.read()))));
  }

  /** The first read that began after the element was known but missed it. */
  private int firstStaleRead(ElementTrace trace) {
    return reads.stream()
        .filter(read -> history.precedes(trace.provenBy, read))
        .filter(read -> !elementsRead(read).contains(trace.element))
        .findFirst()
        .orElseThrow();
  }

  private static List<?> elements(List<ElementTrace> traces) {
    return traces.stream().map(trace -> trace.element).toList();
  }

  private void reportViolation(String label, List<ElementTrace> traces, int read) {
    ElementTrace first = traces.getFirst();
    findings.addViolation(
        Reason.format(
            "%s: %s. %s was certainly there after %s, but %s did not find it.",
            label,
            ObjectHistory.summarize(elements(traces)),
            first.element,
            history.describe(first.provenBy),
            history.describe(read)),
        read,
        first.provenBy);
  }
}
