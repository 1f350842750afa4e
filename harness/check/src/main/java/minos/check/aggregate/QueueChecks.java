package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.check.proof.Reason;
import minos.history.Events;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code queue} and {@code total-queue} checkers: compare the enqueued elements with the
 * dequeued ones, in any order. {@code drain} returns all elements that it took. A dequeue that
 * returned nil found the queue empty.
 */
final class QueueChecks {
  private static final List<String> OPERATIONS = List.of("enqueue", "dequeue", "drain");
  private static final int NEVER = -1;

  private final ObjectHistory history;
  private final boolean isTotalQueue;
  private final CheckFindings findings;

  /** For each element that a client tried to enqueue, whether all its enqueues failed. */
  private final Map<Object, Boolean> allEnqueuesFailed = new HashMap<>();

  /**
   * How many more dequeues of each element Jepsen's {@code queue} check allows. It counts failed
   * enqueues, too.
   */
  private final Map<Object, Integer> dequeuesJepsenAllows = new HashMap<>();

  /** How often each element can still be dequeued from a correct queue. */
  private final Map<Object, Integer> queuedCounts = new HashMap<>();

  private boolean anyDequeueSucceeded;

  /** Whether to report only proven losses. Jepsen reports every element that was never dequeued. */
  private boolean provenLossOnly;

  private QueueChecks(ObjectHistory history, boolean isTotalQueue, boolean strict) {
    this.history = history;
    this.isTotalQueue = isTotalQueue;
    this.findings = new CheckFindings(history, strict);
  }

  /**
   * Checks that no element is dequeued more often than it has been enqueued; an enqueue counts from
   * its invocation, even if it fails.
   *
   * @param strict whether to ignore failed enqueues and to check drains, too
   */
  static CheckFindings checkQueue(ObjectHistory history, boolean strict) {
    QueueChecks queues = new QueueChecks(history, /* isTotalQueue= */ false, strict);
    queues.replayEvents();
    if (!queues.anyDequeueSucceeded) {
      queues.findings.addDoubt("Not checked: no dequeue completed.");
    }
    return queues.findings;
  }

  /**
   * Checks that every acknowledged element is dequeued, and that every dequeued element has an
   * enqueue attempt.
   *
   * @param strict whether each dequeue also needs its own earlier enqueue
   */
  static CheckFindings checkTotalQueue(ObjectHistory history, boolean strict) {
    QueueChecks queues = new QueueChecks(history, /* isTotalQueue= */ true, strict);
    queues.replayEvents();
    queues.checkForLoss();
    return queues.findings;
  }

  /**
   * Like {@link #checkTotalQueue}, but reports only proven losses, so a correct queue never fails.
   */
  static CheckFindings checkAtLeastOnce(ObjectHistory history) {
    QueueChecks queues = new QueueChecks(history, /* isTotalQueue= */ true, /* strict= */ false);
    queues.provenLossOnly = true;
    queues.replayEvents();
    queues.checkForLoss();
    return queues.findings;
  }

  private void replayEvents() {
    history.validateEach(isTotalQueue ? "total-queue" : "queue", OPERATIONS, this::recordEnqueue);
    for (int event : history.events()) {
      int operation = Events.operationOf(event);
      boolean isCompletion = Events.isCompletion(event);
      if (history.f(operation).equals("enqueue")) {
        if (!isCompletion) {
          dequeuesJepsenAllows.merge(history.nonNullArgument(operation), 1, Integer::sum);
          int enqueued = history.isFailed(operation) ? 0 : 1;
          queuedCounts.merge(history.nonNullArgument(operation), enqueued, Integer::sum);
        }
      } else if (isCompletion && history.isOk(operation)) {
        dequeuedElements(operation).forEach(element -> checkDequeue(element, operation));
        anyDequeueSucceeded = true;
      }
    }
  }

  private void recordEnqueue(int operation) {
    if (history.f(operation).equals("enqueue")) {
      allEnqueuesFailed.merge(
          history.nonNullArgument(operation), history.isFailed(operation), Boolean::logicalAnd);
    }
  }

  /** The elements that a completed dequeue or drain returned. */
  private List<?> dequeuedElements(int operation) {
    if (history.f(operation).equals("drain")) {
      return history.resultElements(operation);
    }
    Object element = history.result(operation);
    return element == null ? List.of() : List.of(element);
  }

  private void checkDequeue(@Nullable Object element, int operation) {
    boolean wasQueued = tryDecrement(queuedCounts, element);
    boolean isAllowedByJepsen;
    if (isTotalQueue) {
      isAllowedByJepsen = allEnqueuesFailed.containsKey(element); // Any attempt counts.
    } else if (history.f(operation).equals("drain")) {
      isAllowedByJepsen = true; // Jepsen's queue check ignores drains.
    } else {
      isAllowedByJepsen = tryDecrement(dequeuesJepsenAllows, element);
    }
    if (wasQueued) {
      return;
    }
    Reason sentence =
        Reason.format(
            "%s returned %s, %s.", history.describe(operation), element, whyImpossible(element));
    if (isAllowedByJepsen) {
      findings.reportOrNote("%s", sentence);
    } else {
      findings.addViolation(sentence, operation);
    }
  }

  private static boolean tryDecrement(Map<Object, Integer> counts, @Nullable Object element) {
    Integer remaining = counts.get(element);
    if (remaining == null || remaining == 0) {
      return false;
    }
    counts.put(Objects.requireNonNull(element), remaining - 1);
    return true;
  }

  private String whyImpossible(@Nullable Object element) {
    if (allEnqueuesFailed.getOrDefault(element, false)) {
      return "whose enqueue failed";
    }
    return dequeuesJepsenAllows.containsKey(element)
        ? "which had already been dequeued as often as it was enqueued"
        : "which nobody had enqueued by then";
  }

  private void checkForLoss() {
    Map<Object, Integer> enqueuesMinusDequeues = new HashMap<>();
    Map<Object, Integer> lastEnqueueByElement = new LinkedHashMap<>();
    int lastEmptyAt = NEVER;
    int unknownDequeueCount = 0;
    boolean hasIndeterminateDrain = false;
    for (int operation : history.operations().toArray()) {
      boolean ok = history.isOk(operation);
      if (history.f(operation).equals("enqueue")) {
        if (ok) {
          enqueuesMinusDequeues.merge(history.nonNullArgument(operation), 1, Integer::sum);
          lastEnqueueByElement.merge(
              history.nonNullArgument(operation), operation, this::lastCompleted);
        }
        continue;
      }
      if (ok) {
        dequeuedElements(operation)
            .forEach(element -> enqueuesMinusDequeues.merge(element, -1, Integer::sum));
      }
      unknownDequeueCount += history.isUnknown(operation) ? 1 : 0;
      // Jepsen ignores a drain that never completes, although it may have taken everything.
      hasIndeterminateDrain |=
          history.f(operation).equals("drain")
              && history.isUnknown(operation)
              && (provenLossOnly || history.hasCompletion(operation));
      if (mayHaveFoundEmpty(operation)) {
        lastEmptyAt = Math.max(lastEmptyAt, history.invokedAt(operation));
      }
    }
    List<Object> lost = new ArrayList<>();
    for (Object element : lastEnqueueByElement.keySet()) {
      int lostCopies = Math.max(0, enqueuesMinusDequeues.getOrDefault(element, 0));
      lost.addAll(Collections.nCopies(lostCopies, element));
    }
    if (hasIndeterminateDrain) {
      findings.addDoubt("A drain has an unknown outcome, so it is unknown which elements it took.");
    } else if (provenLossOnly && !lost.isEmpty()) {
      reportProvenLoss(lost, lastEnqueueByElement, lastEmptyAt, unknownDequeueCount);
    } else if (!lost.isEmpty()) {
      int lostEnqueue = Objects.requireNonNull(lastEnqueueByElement.get(lost.getFirst()));
      reportLost(lost, lostEnqueue, lastEmptyAt, unknownDequeueCount);
    } else if (lastEnqueueByElement.isEmpty() && !anyDequeueSucceeded) {
      findings.addDoubt("Not checked: no enqueue was acknowledged, and no dequeue completed.");
    }
  }

  private void reportProvenLoss(
      List<Object> lost,
      Map<Object, Integer> lastEnqueueByElement,
      int lastEmptyAt,
      int unknownDequeueCount) {
    List<Object> missingWhenEmpty = new ArrayList<>();
    for (Object element : lost) {
      if (history.completedAt(Objects.requireNonNull(lastEnqueueByElement.get(element)))
          < lastEmptyAt) {
        missingWhenEmpty.add(element);
      }
    }
    if (missingWhenEmpty.size() > unknownDequeueCount) {
      int lostEnqueue =
          Objects.requireNonNull(lastEnqueueByElement.get(missingWhenEmpty.getFirst()));
      reportLost(missingWhenEmpty, lostEnqueue, lastEmptyAt, unknownDequeueCount);
    } else if (!missingWhenEmpty.isEmpty()) {
      findings.addDoubt(
          "Never dequeued: %s. Dequeues of unknown outcome (%,d) may have taken them; have the client report 'fail' when a dequeue definitely failed."
              .formatted(ObjectHistory.summarize(missingWhenEmpty), unknownDequeueCount));
    } else {
      findings.addDoubt(
          "Not checked: the queue was not drained, and may still have "
              + ObjectHistory.summarize(lost)
              + ".");
    }
  }

  private int lastCompleted(int one, int other) {
    return history.completedAt(one) > history.completedAt(other) ? one : other;
  }

  /** Whether the operation may have found the queue empty. */
  private boolean mayHaveFoundEmpty(int operation) {
    if (history.isOk(operation)) {
      return history.f(operation).equals("drain") || history.result(operation) == null;
    }
    // A failure may mean an empty queue, but does not prove it.
    return history.isFailed(operation) && !provenLossOnly;
  }

  /**
   * Reports elements that were never dequeued.
   *
   * @param lastEmptyAt the invocation of the last operation that may have found the queue empty
   * @param unknownDequeueCount number of dequeues of unknown outcome
   */
  private void reportLost(
      List<Object> lost, int lostEnqueue, int lastEmptyAt, int unknownDequeueCount) {
    String hint = "";
    if (history.completedAt(lostEnqueue) > lastEmptyAt) {
      hint = " It may still be in the queue: end the test by draining it.";
    } else if (unknownDequeueCount > 0) {
      hint =
          " Dequeues of unknown outcome (%,d) may have taken some.".formatted(unknownDequeueCount);
    }
    findings.report(
        "Never dequeued: %s. The first was enqueued by %s.%s",
        ObjectHistory.summarize(lost), history.describe(lostEnqueue), hint);
  }
}
