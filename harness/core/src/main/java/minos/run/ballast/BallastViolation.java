package minos.run.ballast;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Counterexample;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.generate.Generator.Invocation;
import minos.history.Operation;
import minos.outcome.ObjectChanges;
import minos.outcome.Symptoms;
import minos.run.BackgroundResults;
import org.jspecify.annotations.Nullable;

/**
 * A ballast (background load) read that returned an impossible value.
 *
 * @param changes up to two writes or deletes, in time order: the write of the returned value, and
 *     the last acknowledged change
 * @param readValue the returned value, shortened by {@link BallastValue#abbreviate}
 * @param evidence the sentence that describes the violation, without the rule's name
 * @param answers the store's answers to the last acknowledged change, if any, and to the read
 * @param repetitions later wrong reads that show that the change is lost
 */
record BallastViolation(
    Rule rule,
    long key,
    List<BallastLedger.Change> changes,
    BallastCall read,
    @Nullable Object readValue,
    String evidence,
    List<BackgroundResults.BallastOperation> answers,
    List<BallastViolation> repetitions) {
  /**
   * Reports identify operations by index, so ballast indices start above the indices of any
   * history.
   */
  private static final long FIRST_INDEX = 2_000_000_000;

  // Made-up process numbers, under which reports show the operations.
  private static final int WRITER_PROCESS = 90_000;
  private static final int READER_PROCESS = 90_001;

  enum Rule {
    LOST(
        "lost write",
        "The last change was acknowledged before the read began, and no later change explains the"
            + " result."),
    UNDONE(
        "lost write",
        "An earlier read had shown the last change, and no later change explains the result."),
    REFUSED("dirty read", "Only one write had this value, and the store has refused it."),
    DAMAGED(Symptoms.DAMAGED_VALUE, "No write to this key had this value.");

    private final String title;
    private final String explanation;

    Rule(String title, String explanation) {
      this.title = title;
      this.explanation = explanation;
    }
  }

  /** Whether a store that allows stale reads may return this result. */
  boolean isStaleValue() {
    return rule == Rule.LOST || rule == Rule.UNDONE;
  }

  /**
   * Whether the change that the read has missed is too old for a cache or a lag to explain that.
   */
  boolean missesOldChange() {
    return read.startNanos() - changes.getLast().call().endNanos()
        >= ObjectChanges.AGE_OF_LOST_WRITE_NANOS;
  }

  BallastViolation withRemark(String remark) {
    return with(remark, repetitions);
  }

  /** Keeps as many of the last reads as prove the loss. */
  BallastViolation repeatedBy(List<BallastViolation> misses) {
    int firstKept = misses.size() - ObjectChanges.MISSES_OF_LOST_WRITE;
    return with(
        "All %d final reads of this key were wrong, so it was lost.".formatted(misses.size()),
        List.copyOf(misses.subList(firstKept, misses.size())));
  }

  private BallastViolation with(String remark, List<BallastViolation> laterReads) {
    return new BallastViolation(
        rule, key, changes, read, readValue, evidence + " " + remark, answers, laterReads);
  }

  Verdict verdict() {
    List<Operation> operations = new ArrayList<>();
    Invocation readRequest = new Invocation("read", key, /* value= */ null);
    for (BallastLedger.Change change : changes) {
      Invocation sent = change.request();
      Invocation abbreviated = new Invocation(sent.f(), key, BallastValue.abbreviate(sent.value()));
      operations.add(
          change
              .call()
              .toOperation(
                  nextIndex(operations), WRITER_PROCESS, abbreviated, abbreviated.value()));
      change
          .shownBy()
          .map(it ->
              it.toOperation(
                  nextIndex(operations), READER_PROCESS, readRequest, abbreviated.value()))
          .ifPresent(operations::add);
    }
    Operation refused =
        read.toOperation(nextIndex(operations), READER_PROCESS, readRequest, readValue);
    operations.add(refused);
    for (BallastViolation later : repetitions) {
      operations.add(
          later.read.toOperation(
              nextIndex(operations), READER_PROCESS, readRequest, later.readValue));
    }
    List<String> explanation =
        List.of(
            "Cause: " + rule.title + ".",
            rule.explanation,
            "This key is ballast, which has one change at a time and is not in history.jsonl; its other operations were not kept. Process %s stands for its writers, and %s for its readers."
                .formatted(WRITER_PROCESS, READER_PROCESS));
    Certificate proof =
        new Certificate.InProse(rule.title, operations, Reason.of(evidence), /* isTitled= */ true);
    Counterexample counterexample =
        new Counterexample(
            refused, /* possible= */ List.of(), proof, () -> explanation, /* order= */ List::of);
    return new Verdict(
        Validity.INVALID,
        BackgroundResults.BALLAST,
        List.of("Ballast key " + key + ": " + counterexample.sentence()),
        /* parts= */ List.of(),
        Optional.of(counterexample));
  }

  /** Each operation takes two indices: one for its invocation, and one for its completion. */
  private static long nextIndex(List<Operation> earlier) {
    return FIRST_INDEX + 2L * earlier.size();
  }
}
