package minos.check.proof;

import static minos.check.proof.OperationFormatter.formatAdditionCount;
import static minos.check.proof.OperationFormatter.formatList;
import static minos.check.proof.OperationFormatter.formatTimes;
import static minos.check.proof.OperationFormatter.joinWithOr;
import static minos.check.proof.OperationFormatter.phrase;
import static minos.check.proof.OperationFormatter.value;

import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.check.proof.Certificate.Overwritten.Evidence;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Anomalies of single objects, such as a stale read. Each constant gives a title, a class of
 * certificate (the proof of a violation), an optional condition on the certificate, and the
 * sentence that explains the anomaly. The first constant that matches a certificate is reported.
 */
@SuppressWarnings("ImmutableEnumChecker") // its functions are pure
enum ObjectAnomalyType {
  DIRTY_READ(
      "dirty read",
      Certificate.UnwrittenValue.class,
      it -> it.writes().stream().anyMatch(Operation::isFailed),
      it ->
          Reason.format(
              "%s, but by then %s had been %s only by an operation that failed: %s",
              phrase(it.reader()),
              value(it.value()),
              OperationFormatter.verbForWrite(it),
              OperationFormatter.processAndPosition(it.writes().getFirst()))),
  /** A similar value of another type was written, such as "1" for 1. */
  WRONG_TYPE(
      "wrong type",
      Certificate.UnwrittenValue.class,
      it ->
          it.writes().stream()
              .anyMatch(write -> !Objects.equals(OperationEffects.writtenValue(write), it.value())),
      it ->
          Reason.format(
              "%s, %s is %s, but %s, which is %s",
              phrase(it.reader()),
              OperationFormatter.whichClause(it),
              OperationFormatter.typeName(it.value()),
              formatList(it.writes()),
              OperationFormatter.typeName(OperationEffects.writtenValue(it.writes().getFirst())))),
  READ_TOO_EARLY(
      "read from the future",
      Certificate.UnwrittenValue.class,
      it -> !it.writes().isEmpty(),
      it ->
          Reason.format(
              "%s, but %s was %s only later: %s",
              phrase(it.reader()),
              value(it.value()),
              OperationFormatter.verbForWrite(it),
              formatList(it.writes()))),
  LOCK_NEVER_ACQUIRED(
      "a lock released that was free",
      Certificate.UnwrittenValue.class,
      it -> it.reader().f().equals("release"),
      it -> Reason.format("%s, but nobody had acquired it before", phrase(it.reader()))),
  NEVER_WRITTEN(
      "a value out of nowhere",
      Certificate.UnwrittenValue.class,
      it ->
          Reason.format(
              "%s, but nobody had %s %s before",
              phrase(it.reader()), OperationFormatter.verbForWrite(it), value(it.value()))),

  LOST_WRITE(
      "lost write",
      Certificate.Overwritten.class,
      it -> it.evidence() == Evidence.LOST_WRITE,
      it ->
          Reason.format(
              "%s, although %s, before that %s began. The last read on every node that answered"
                  + " found the old value",
              phrase(it.reader()), phrase(it.intervening()), it.reader().f())),
  STALE_READ(
      "stale read",
      Certificate.Overwritten.class,
      it -> it.evidence() == Evidence.SEEN_WRITE,
      it ->
          Reason.format(
              "%s, although %s, before that %s began",
              phrase(it.reader()), phrase(it.intervening()), it.reader().f())),
  STALE_READ_OR_LOST_WRITE(
      "stale read",
      Certificate.Overwritten.class,
      it -> it.evidence() == Evidence.UNSEEN_WRITE,
      it ->
          Reason.format(
              "%s, although %s, before that %s began. Nobody read that value, so the"
                  + " write may also be lost",
              phrase(it.reader()), phrase(it.intervening()), it.reader().f())),
  OLDER_THAN_SEEN(
      "stale read",
      Certificate.Overwritten.class,
      it ->
          Reason.format(
              "%s, although a newer value had been read before that %s began: %s",
              phrase(it.reader()), it.reader().f(), phrase(it.intervening()))),
  SEEN_BEFORE(
      "stale read",
      Certificate.Reappeared.class,
      it ->
          Reason.format(
              "%s, although %s had been seen and overwritten before that %s began: %s",
              phrase(it.reader()),
              value(it.value()),
              it.reader().f(),
              OperationFormatter.joinWithThen(it.earlierRead(), it.intervening()))),
  READS_DISAGREE(
      "reads that exclude each other",
      Certificate.Disagreement.class,
      it ->
          Reason.format(
              "%s and %s, although each value had been written before the other read began",
              phrase(it.one()), phrase(it.other()))),

  LOST_UPDATE(
      "lost update",
      Certificate.RemovedTooOften.class,
      it -> it.excessRemoval().f().equals("cas"),
      it ->
          Reason.format(
              "%s, but %s was there only %s: one of them overwrote the other",
              formatList(it.removals()), value(it.value()), formatTimes(it.timesAdded()))),
  LOCK_HELD_TWICE(
      "a lock held twice",
      Certificate.RemovedTooOften.class,
      it -> it.excessRemoval().f().equals("acquire"),
      // timesAdded counts how often the lock was free: at the start, and after each release.
      it ->
          Reason.format(
              "%s, but %s in between",
              formatList(it.removals()),
              it.timesAdded() == 1
                  ? "nobody released it"
                  : "it was released only " + formatTimes(it.timesAdded() - 1))),
  LOCK_RELEASED_TWICE(
      "a lock released that was free",
      Certificate.RemovedTooOften.class,
      it -> it.excessRemoval().f().equals("release"),
      it ->
          Reason.format(
              "%s, but it was acquired only %s",
              formatList(it.removals()), formatTimes(it.timesAdded()))),
  TAKEN_TWICE(
      "taken twice",
      Certificate.RemovedTooOften.class,
      it ->
          Reason.format(
              "%s, but by then %s had been added only %s",
              formatList(it.removals()), value(it.value()), formatTimes(it.timesAdded()))),
  HELD_BY_TWO(
      "a lock held twice",
      Certificate.HeldTwice.class,
      it ->
          Reason.format(
              "%s and %s, but nobody released it in between",
              phrase(it.first()), phrase(it.second()))),
  TOKEN_DID_NOT_INCREASE(
      "a token that does not grow",
      Certificate.TokenDidNotIncrease.class,
      it ->
          Reason.format(
              "%s, although an earlier token was not smaller: %s",
              phrase(it.later()), phrase(it.earlier()))),

  OVERTAKEN(
      "wrong order",
      Certificate.Overtaken.class,
      it ->
          Reason.format(
              "%s, although %s was ahead of it in the queue: %s, then %s",
              phrase(it.dequeue()),
              value(it.earlierEnqueues().getLast().argument()),
              phrase(it.earlierEnqueues().getLast()),
              phrase(it.enqueue()))),
  EMPTY_STACK_THAT_WAS_NOT(
      "an empty stack that was not",
      Certificate.NeverEmpty.class,
      it -> it.dequeue().f().equals("pop"),
      OperationFormatter::explainNeverEmpty),
  EMPTY_THAT_WAS_NOT(
      "an empty queue that was not",
      Certificate.NeverEmpty.class,
      OperationFormatter::explainNeverEmpty),
  NOT_SMALLEST(
      "wrong order",
      Certificate.NotSmallest.class,
      it ->
          Reason.format(
              "%s, although a smaller value was in the queue all the time: %s",
              phrase(it.dequeue()), formatList(it.addsAndRemovals()))),
  UNDER_ANOTHER(
      "wrong order",
      Certificate.PoppedFromBelow.class,
      it -> it.pushes().size() == 2,
      it ->
          Reason.format(
              "%s, although %s was above it: %s, then %s",
              phrase(it.pops().getFirst()),
              value(it.pushes().getLast().argument()),
              phrase(it.pushes().getFirst()),
              phrase(it.pushes().getLast()))),
  NO_BOTTOM(
      "wrong order",
      Certificate.PoppedFromBelow.class,
      it ->
          Reason.format(
              "%s, but at least one of these values was below another one when it was popped",
              formatList(it.pops()))),
  NOT_LAST_IN(
      "wrong order",
      Certificate.NoOrder.class,
      it -> it.refused().f().equals("pop") && it.listsAllStates(),
      it ->
          Reason.format(
              "%s, but the stack was %s (bottom to top)",
              phrase(it.refused()), joinWithOr(it.possibleStates()))),

  LOST_ELEMENT(
      "lost element",
      Certificate.Lost.class,
      it -> it.read().f().equals("read"),
      it ->
          Reason.format(
              "%s without %s, although %s, before that read began",
              phrase(it.read()), value(it.add().argument()), phrase(it.add()))),
  LOST_MEMBER(
      "lost element",
      Certificate.Lost.class,
      it ->
          Reason.format(
              "%s, but %s was there: %s, and nobody removed it since",
              phrase(it.read()), value(it.add().argument()), phrase(it.add()))),
  WENT_BACK(
      "a read that goes back",
      Certificate.Shrunk.class,
      it ->
          Reason.format(
              "%s, although an earlier read found more and nothing is ever removed: %s",
              phrase(it.later()), phrase(it.earlier()))),
  TWO_ORDERS(
      "reads that exclude each other",
      Certificate.IncompatibleReads.class,
      it -> OperationEffects.haveSameElements(it.one(), it.other()),
      it ->
          Reason.format(
              "%s and %s: the same elements in different orders",
              phrase(it.one()), phrase(it.other()))),
  NO_PREFIX(
      "reads that exclude each other",
      Certificate.IncompatibleReads.class,
      it ->
          OperationEffects.hasAllElementsOf(it.one(), it.other())
              || OperationEffects.hasAllElementsOf(it.other(), it.one()),
      it ->
          Reason.format(
              "%s and %s: neither is a prefix of the other, but the list only grows at its end",
              phrase(it.one()), phrase(it.other()))),
  INCOMPATIBLE_READS(
      "reads that exclude each other",
      Certificate.IncompatibleReads.class,
      it ->
          Reason.format(
              "%s and %s: each lacks something that the other found, but nothing is ever"
                  + " removed",
              phrase(it.one()), phrase(it.other()))),
  MISORDERED(
      "wrong order",
      Certificate.Misordered.class,
      it ->
          Reason.format(
              "%s, which has %s without %s before it, although %s was added first: %s, then %s",
              phrase(it.read()),
              value(it.second().argument()),
              value(it.first().argument()),
              value(it.first().argument()),
              phrase(it.first()),
              phrase(it.second()))),

  NO_SUCH_COUNT(
      "impossible count",
      Certificate.Miscounted.class,
      it -> it.bound() < 0, // -1 marks an unreachable count
      it -> Reason.format("%s, but no number of additions gives that count", phrase(it.read()))),
  COUNT_FELL(
      "lost additions",
      Certificate.Miscounted.class,
      it -> it.baseline().isPresent() && !it.isTooHigh(),
      it ->
          Reason.format(
              "%s, although an earlier read counted more additions: %s",
              phrase(it.read()), formatList(it.baseline().stream().toList()))),
  TOO_MANY(
      "more than was added",
      Certificate.Miscounted.class,
      Certificate.Miscounted::isTooHigh,
      it ->
          Reason.format(
              "%s, but %s had begun by then",
              phrase(it.read()),
              it.bound() == 0 ? "no addition" : "only " + formatAdditionCount(it.bound()))),
  LOST_ADDITIONS(
      "lost additions",
      Certificate.Miscounted.class,
      it ->
          Reason.format(
              "%s, although at least %s had completed before that read began",
              phrase(it.read()), formatAdditionCount(it.bound()))),

  REFUSED_CAS(
      "wrongly refused cas", Certificate.NoOrder.class, RefusedCas::isIn, RefusedCas::sentence),
  REPEATED_ELEMENT(
      "duplicate element",
      Certificate.NoOrder.class,
      it -> OperationEffects.duplicateElement(it.refused(), it.operations()).isPresent(),
      it ->
          Reason.format(
              "%s, which has %s more often than it had been added",
              phrase(it.refused()),
              value(
                  OperationEffects.duplicateElement(it.refused(), it.operations()).orElseThrow()))),
  WRONG_STATE(
      "no order",
      Certificate.NoOrder.class,
      Certificate.NoOrder::listsAllStates,
      it ->
          Reason.format(
              "%s, but the state was %s in every possible order",
              phrase(it.refused()), joinWithOr(it.possibleStates()))),
  NO_ORDER(
      "no order",
      Certificate.NoOrder.class,
      it ->
          Reason.format(
              "%s, but no possible order of the operations gives that result%s",
              phrase(it.refused()),
              it.possibleStates().isEmpty()
                  ? ""
                  : ": the state could be %s, or one left by an operation of unknown outcome"
                      .formatted(joinWithOr(it.possibleStates())))),

  /** An anomaly whose certificate contains the sentence, such as a cycle of transactions. */
  IN_PROSE("", Certificate.InProse.class, Certificate.InProse::explanation);

  private final String title;
  private final Predicate<Certificate> applies;
  private final Function<Certificate, Reason> explainer;

  /** Creates the fallback type for a certificate class, used if no earlier constant matches. */
  <C extends Certificate> ObjectAnomalyType(
      String title, Class<C> certificateType, Function<C, Reason> explainer) {
    this(title, certificateType, it -> true, explainer);
  }

  <C extends Certificate> ObjectAnomalyType(
      String title,
      Class<C> certificateType,
      Predicate<C> condition,
      Function<C, Reason> explainer) {
    this.title = title;
    this.applies = it -> certificateType.isInstance(it) && condition.test(certificateType.cast(it));
    this.explainer = it -> explainer.apply(certificateType.cast(it));
  }

  static ObjectAnomalyType of(Certificate certificate) {
    for (ObjectAnomalyType type : values()) {
      if (type.applies.test(certificate)) {
        return type;
      }
    }
    throw new IllegalStateException("no cause is known for " + certificate);
  }

  /** The short name of the anomaly. Stored in verdicts and fingerprints, so it never changes. */
  String title() {
    return title;
  }

  /**
   * Describes the anomaly and its evidence in one sentence.
   *
   * @param key the object's key; null to leave it out
   */
  Reason sentence(Certificate certificate, @Nullable Object key) {
    Reason description = Reason.of(explainer.apply(certificate), this == IN_PROSE ? "" : ".");
    if (certificate instanceof Certificate.InProse inProse && !inProse.isTitled()) {
      return Reason.of(key == null ? "" : "key " + key + ": ", description);
    }
    return Reason.of(
        certificate.anomalyName(), key == null ? "" : " on key " + key, ": ", description);
  }
}
