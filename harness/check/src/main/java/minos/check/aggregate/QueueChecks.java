package minos.check.aggregate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code queue} and {@code total-queue} checkers: compare the enqueued elements with the
 * dequeued ones, in any order. {@code drain} returns all elements that it took. A dequeue that
 * returned nil found the queue empty.
 */
final class QueueChecks {
  private static final List<String> KNOWN = List.of("enqueue", "dequeue", "drain");
  private static final int NEVER = -1;

  private final ObjectHistory part;
  private final boolean total;
  private final CheckFindings tally;

  /** For each element that somebody tried to enqueue, whether all attempts failed. */
  private final Map<Object, Boolean> onlyFailed = new HashMap<>();

  /** How often {@code queue} still allows each element to be dequeued; failed enqueues count. */
  private final Map<Object, Integer> tried = new HashMap<>();

  /** How often each element can still be dequeued from a correct queue. */
  private final Map<Object, Integer> inside = new HashMap<>();

  private boolean tookAny;

  /** Whether an element counts as lost only if nothing else explains it, unlike in Jepsen. */
  private boolean needsProof;

  private QueueChecks(ObjectHistory part, boolean total, boolean strict) {
    this.part = part;
    this.total = total;
    this.tally = new CheckFindings(part, strict);
  }

  /**
   * Checks that each dequeued element was enqueued before, and as often; an enqueue counts from its
   * invocation, even if it fails.
   *
   * @param strict whether failed enqueues do not count and drains are checked, too
   */
  static CheckFindings nothingFromNowhere(ObjectHistory part, boolean strict) {
    QueueChecks queues = new QueueChecks(part, false, strict);
    queues.follow();
    if (!queues.tookAny) {
      queues.tally.unsure("Not checked: no dequeue completed.");
    }
    return queues.tally;
  }

  /**
   * Checks that each acknowledged element is dequeued, and that no other element is dequeued unless
   * a client tried to enqueue it.
   *
   * @param strict whether each element must also have been enqueued before, and not be dequeued
   *     more often
   */
  static CheckFindings allComesOut(ObjectHistory part, boolean strict) {
    QueueChecks queues = new QueueChecks(part, true, strict);
    queues.follow();
    queues.missing();
    return queues.tally;
  }

  /** Like {@link #allComesOut}, but never accuses a correct queue. */
  static CheckFindings atLeastOnce(ObjectHistory part) {
    QueueChecks queues = new QueueChecks(part, true, false);
    queues.needsProof = true;
    queues.follow();
    queues.missing();
    return queues.tally;
  }

  private void follow() {
    part.each(total ? "total-queue" : "queue", KNOWN, this::note);
    for (int event : part.events()) {
      int operation = event >> 1;
      boolean ends = (event & 1) == 1;
      if (part.f(operation).equals("enqueue")) {
        if (!ends) {
          tried.merge(part.element(operation), 1, Integer::sum);
          inside.merge(part.element(operation), part.isFailed(operation) ? 0 : 1, Integer::sum);
        }
      } else if (ends && part.isOk(operation)) {
        taken(operation).forEach(element -> take(element, operation));
        tookAny = true;
      }
    }
  }

  private void note(int operation) {
    if (part.f(operation).equals("enqueue")) {
      onlyFailed.merge(part.element(operation), part.isFailed(operation), Boolean::logicalAnd);
    }
  }

  /** The elements that a completed dequeue or drain returned. */
  private List<?> taken(int operation) {
    if (part.f(operation).equals("drain")) {
      return part.list(operation).orElse(List.of());
    }
    Object element = part.result(operation);
    return element == null ? List.of() : List.of(element);
  }

  private void take(@Nullable Object element, int operation) {
    boolean fits = removed(inside, element);
    boolean allowed =
        total
            ? onlyFailed.containsKey(element)
            : part.f(operation).equals("drain") || removed(tried, element);
    if (fits) {
      return;
    }
    Reason sentence =
        Reason.of("%s returned %s, %s.").formatted(part.describe(operation), element, why(element));
    if (allowed) {
      tally.finding(sentence, operation);
    } else {
      tally.wrong(sentence, operation);
    }
  }

  private static boolean removed(Map<Object, Integer> from, @Nullable Object element) {
    Integer left = from.get(element);
    if (left == null || left == 0) {
      return false;
    }
    from.put(Objects.requireNonNull(element), left - 1);
    return true;
  }

  private String why(@Nullable Object element) {
    if (onlyFailed.getOrDefault(element, false)) {
      return "whose enqueue failed";
    }
    return tried.containsKey(element)
        ? "which had already been dequeued as often as it was enqueued"
        : "which nobody had enqueued by then";
  }

  private void missing() {
    Map<Object, Integer> balance = new HashMap<>();
    Map<Object, Integer> lastIn = new LinkedHashMap<>();
    int empty = NEVER;
    int inDoubt = 0;
    boolean crashedDrain = false;
    for (int operation : part.operations().toArray()) {
      boolean ok = part.isOk(operation);
      if (part.f(operation).equals("enqueue")) {
        if (ok) {
          balance.merge(part.element(operation), 1, Integer::sum);
          lastIn.merge(part.element(operation), operation, this::laterEnd);
        }
        continue;
      }
      if (ok) {
        taken(operation).forEach(element -> balance.merge(element, -1, Integer::sum));
      }
      inDoubt += part.isUnknown(operation) ? 1 : 0;
      crashedDrain |=
          part.f(operation).equals("drain")
              && part.isUnknown(operation)
              && part.hasEnded(operation);
      empty = foundEmpty(operation) ? Math.max(empty, part.invoked(operation)) : empty;
    }
    List<Object> lost = new ArrayList<>();
    for (Object element : lastIn.keySet()) {
      lost.addAll(Collections.nCopies(Math.max(0, balance.getOrDefault(element, 0)), element));
    }
    if (crashedDrain) {
      tally.unsure("A drain has an unknown outcome, so it is unknown which elements it took.");
    } else if (needsProof && !lost.isEmpty()) {
      int end = empty;
      List<Object> gone =
          lost.stream()
              .filter(element -> part.completed(Objects.requireNonNull(lastIn.get(element))) < end)
              .toList();
      if (gone.size() > inDoubt) {
        lost(gone, Objects.requireNonNull(lastIn.get(gone.getFirst())), empty, inDoubt);
      } else if (!gone.isEmpty()) {
        tally.unsure(
            "Never dequeued: %s. Dequeues of unknown outcome (%,d) may have taken them; let the client say 'fail' where it knows."
                .formatted(ObjectHistory.some(gone), inDoubt));
      } else {
        tally.unsure(
            "Not checked: the queue was not drained, and may still have "
                + ObjectHistory.some(lost)
                + ".");
      }
    } else if (!lost.isEmpty()) {
      lost(lost, Objects.requireNonNull(lastIn.get(lost.getFirst())), empty, inDoubt);
    } else if (lastIn.isEmpty() && !tookAny) {
      tally.unsure("Not checked: no enqueue was acknowledged, and no dequeue completed.");
    }
  }

  private int laterEnd(int one, int other) {
    return part.completed(one) > part.completed(other) ? one : other;
  }

  /** Whether the operation may have found the queue empty. */
  private boolean foundEmpty(int operation) {
    return (part.isFailed(operation) && !needsProof)
        || (part.isOk(operation)
            && (part.f(operation).equals("drain") || part.result(operation) == null));
  }

  /**
   * @param empty when the last operation began that may have found the queue empty
   * @param inDoubt number of dequeues of unknown outcome
   */
  private void lost(List<Object> lost, int witness, int empty, int inDoubt) {
    String hint =
        part.completed(witness) > empty
            ? " It may still be in the queue: end the test by draining it."
            : inDoubt > 0
                ? " Dequeues of unknown outcome (%,d) may have taken some.".formatted(inDoubt)
                : "";
    tally.wrong(
        Reason.of("Never dequeued: %s. The first was enqueued by %s.%s")
            .formatted(ObjectHistory.some(lost), part.describe(witness), hint),
        witness);
  }
}
