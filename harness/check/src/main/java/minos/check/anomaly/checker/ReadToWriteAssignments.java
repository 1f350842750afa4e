package minos.check.anomaly.checker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.transaction.MicroOp;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.Transactions;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates the ways to match reads with writes when a value was written more than once. Each such
 * write gets a unique number, and each read gets the number of one write. A step is one read, write
 * or append of a transaction.
 */
final class ReadToWriteAssignments {
  private static final int NOT_CHOSEN = -1;

  private final Transactions transactions;
  private final RepeatedValueNumbering numbering;
  private final List<Slot> slots = new ArrayList<>();
  private final List<RepeatedRead> repeatedReads = new ArrayList<>();

  /**
   * Whether no valid assignment exists. This class then ignores the order of appends, so that it
   * can still produce one assignment, in which the checker finds the anomaly.
   */
  private boolean hasNoValidAssignment;

  /** One choice to make: a value or list element that was read, and its candidate writes. */
  private static final class Slot {
    private final List<@Nullable Object> candidates;

    /** The writes already assigned to equal elements of this list; each may be used once. */
    private final Set<@Nullable Object> assignedWrites;

    /** Whether a write is compatible with the previous choices. */
    private final Predicate<@Nullable Object> isCompatible;

    private int chosenIndex = NOT_CHOSEN;

    /** Its place among all slots. */
    private int number;

    private Slot(
        List<@Nullable Object> candidates,
        Set<@Nullable Object> assignedWrites,
        Predicate<@Nullable Object> isCompatible) {
      this.candidates = candidates;
      this.assignedWrites = assignedWrites;
      this.isCompatible = isCompatible;
    }

    @Nullable Object chosenWrite() {
      return candidates.get(chosenIndex);
    }

    /** Chooses the next possible write for a read; returns false if there is none. */
    boolean advance() {
      releaseChosenWrite();
      for (chosenIndex++; chosenIndex < candidates.size(); chosenIndex++) {
        if (isCompatible.test(chosenWrite()) && !assignedWrites.contains(chosenWrite())) {
          assignedWrites.add(chosenWrite());
          return true;
        }
      }
      return false;
    }

    void reset() {
      releaseChosenWrite();
      chosenIndex = NOT_CHOSEN;
    }

    private void releaseChosenWrite() {
      if (chosenIndex >= 0 && chosenIndex < candidates.size()) {
        assignedWrites.remove(candidates.get(chosenIndex));
      }
    }
  }

  /**
   * A read that returned repeated values.
   *
   * @param step its position in the transaction
   * @param slots the slots by list position; a register has one slot
   */
  private record RepeatedRead(int transaction, int step, Map<Integer, Slot> slots) {
    boolean isAmbiguous() {
      return isAmbiguousFrom(0);
    }

    boolean isAmbiguousFrom(int firstSlot) {
      return slots.values().stream()
          .anyMatch(slot -> slot.number >= firstSlot && slot.candidates.size() > 1);
    }
  }

  ReadToWriteAssignments(Transactions transactions, Isolation isolation) {
    this.transactions = transactions;
    numbering = new RepeatedValueNumbering(transactions, isolation);
    if (transactions.hasListValues()) {
      matchLists(/* allowsDirtyReads= */ isolation.level() == Isolation.Level.READ_UNCOMMITTED);
    } else {
      transactions.all().forEach(it -> matchRegisters(it, isolation));
    }
    boolean hasAssignment = assignFrom(0);
    if (!hasAssignment) {
      hasNoValidAssignment = true;
      assignFrom(0); // again, now ignoring the order of appends
    }
  }

  private Slot addSlot(List<@Nullable Object> candidates) {
    return addSlot(
        new Slot(
            candidates, /* assignedWrites= */ new HashSet<>(), /* isCompatible= */ write -> true));
  }

  private Slot addSlot(Slot slot) {
    slot.number = slots.size();
    slots.add(slot);
    return slot;
  }

  private void matchRegisters(RecordedTransaction transaction, Isolation isolation) {
    boolean hasRepeatableReads = isolation.level().isAtLeast(Isolation.Level.READ_ATOMIC);
    Map<MicroOp, Slot> slotByStep = new HashMap<>();
    List<MicroOp> steps = transaction.steps();
    for (int at = 0; at < steps.size(); at++) {
      MicroOp step = steps.get(at);
      if (!step.isRead() || !transactions.isRepeated(step.key(), step.value())) {
        continue;
      }
      boolean followsOwnWrite = steps.subList(0, at).stream().anyMatch(it -> it.writes(step.key()));
      boolean sharesSlotWithEqualReads = hasRepeatableReads && !followsOwnWrite;
      Slot slot =
          sharesSlotWithEqualReads && slotByStep.containsKey(step)
              ? slotByStep.get(step)
              : addSlot(numbering.candidateWrites(transaction, at));
      slotByStep.putIfAbsent(step, slot);
      repeatedReads.add(new RepeatedRead(transaction.number(), at, Map.of(0, slot)));
    }
  }

  /**
   * The value that was read from one key.
   *
   * @param isPrefix whether the list is a prefix of the longest one that was read
   */
  private record ListRead(int key, List<?> list, boolean isPrefix) {}

  /**
   * Adds the slots for all reads of lists with repeated elements.
   *
   * @param allowsDirtyReads whether lists may have aborted elements and need not be prefixes of
   *     each other
   */
  private void matchLists(boolean allowsDirtyReads) {
    Map<Integer, List<?>> longestByKey = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (MicroOp step : transaction.steps()) {
        if (step.isRead()) {
          longestByKey.merge(
              step.key(),
              step.listValue(),
              (known, next) -> next.size() > known.size() ? next : known);
        }
      }
    }
    Map<ListRead, Map<Integer, Slot>> slotsByRead = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (int at = 0; at < transaction.steps().size(); at++) {
        MicroOp step = transaction.steps().get(at);
        if (!step.isRead()
            || step.listValue().stream().noneMatch(it -> transactions.isRepeated(step.key(), it))) {
          continue;
        }
        List<?> longestList = longestByKey.getOrDefault(step.key(), List.of());
        boolean isPrefix =
            !allowsDirtyReads
                && step.listValue().equals(longestList.subList(0, step.listValue().size()));
        // All prefixes share the slots of the longest list, so that they agree on the writes.
        ListRead read =
            new ListRead(step.key(), isPrefix ? longestList : step.listValue(), isPrefix);
        Map<Integer, Slot> readSlots =
            new HashMap<>(
                slotsByRead.computeIfAbsent(read, it -> addListSlots(it, allowsDirtyReads)));
        readSlots.keySet().removeIf(position -> position >= step.listValue().size());
        repeatedReads.add(new RepeatedRead(transaction.number(), at, readSlots));
      }
    }
  }

  private Map<Integer, Slot> addListSlots(ListRead read, boolean allowsDirtyReads) {
    Map<Integer, Slot> slotByPosition = new HashMap<>();
    Map<Object, Set<@Nullable Object>> assignedWrites = new HashMap<>();
    Map<Object, Integer> countsSoFar = new HashMap<>();
    for (int position = 0; position < read.list().size(); position++) {
      Object element = read.list().get(position);
      if (!transactions.isRepeated(read.key(), element)) {
        continue;
      }
      List<@Nullable Object> candidates = numbering.candidateWrites(read.key(), element);
      long occurrences = read.list().stream().filter(element::equals).count();
      int earlierOccurrences = countsSoFar.merge(element, 1, Integer::sum) - 1;
      boolean contradictsLongestRead = !read.isPrefix() && !allowsDirtyReads;
      if (occurrences > candidates.size() || contradictsLongestRead) {
        // This read is anomalous no matter which write it saw, so pick any.
        int anyIndex = Math.min(earlierOccurrences, candidates.size() - 1);
        slotByPosition.put(position, addSlot(candidates.subList(anyIndex, anyIndex + 1)));
        continue;
      }
      int slotPosition = position;
      Predicate<@Nullable Object> isCompatible =
          write -> {
            if (!read.isPrefix() || hasNoValidAssignment) {
              return true;
            }
            Object previous =
                slotPosition == 0 ? null : chosenWrite(read, slotByPosition, slotPosition - 1);
            return numbering.mayFollow(read.key(), previous, write);
          };
      Set<@Nullable Object> assigned =
          assignedWrites.computeIfAbsent(element, none -> new HashSet<>());
      slotByPosition.put(position, addSlot(new Slot(candidates, assigned, isCompatible)));
    }
    return slotByPosition;
  }

  /** The write chosen for a list position; an element that is not repeated stands for itself. */
  private static Object chosenWrite(ListRead read, Map<Integer, Slot> slots, int position) {
    Slot slot = slots.get(position);
    return Objects.requireNonNull(slot == null ? read.list().get(position) : slot.chosenWrite());
  }

  /**
   * Assigns writes to the slots from this index on, with backtracking; returns false if no
   * assignment is left.
   */
  private boolean assignFrom(int from) {
    int at = from;
    while (at >= 0 && at < slots.size()) {
      if (slots.get(at).advance()) {
        at++;
      } else {
        slots.get(at).reset();
        at--;
      }
    }
    return at >= 0;
  }

  int slotCount() {
    return slots.size();
  }

  /** Advances to the next assignment that differs in this many first slots, if there is one. */
  boolean advanceWithin(int firstSlots) {
    slots.subList(firstSlots, slots.size()).forEach(Slot::reset);
    return !hasNoValidAssignment && assignFrom(firstSlots - 1);
  }

  /** Whether there is only one possible assignment. */
  boolean isUnique() {
    return repeatedReads.stream().noneMatch(RepeatedRead::isAmbiguous);
  }

  /** The transactions, with each read returning the numbered value of its assigned write. */
  Transactions withCurrentAssignment() {
    List<List<MicroOp>> steps = numbering.copySteps();
    for (RepeatedRead repeatedRead : repeatedReads) {
      MicroOp step = transactions.get(repeatedRead.transaction()).steps().get(repeatedRead.step());
      steps
          .get(repeatedRead.transaction())
          .set(repeatedRead.step(), step.withValue(assignedValue(step, repeatedRead)));
    }
    return transactions.withSteps(steps);
  }

  private @Nullable Object assignedValue(MicroOp step, RepeatedRead repeatedRead) {
    if (!transactions.hasListValues()) {
      return repeatedRead.slots().values().iterator().next().chosenWrite();
    }
    List<@Nullable Object> list = new ArrayList<>(step.listValue());
    repeatedRead.slots().forEach((position, slot) -> list.set(position, slot.chosenWrite()));
    return list;
  }

  /** The current assignment, without the reads that have a choice beyond this many first slots. */
  Transactions withChoicesOf(int firstSlots) {
    return withoutReads(
        withCurrentAssignment(),
        repeatedReads.stream().filter(it -> it.isAmbiguousFrom(firstSlots)).toList());
  }

  /** One variant of the history per ambiguous read, with all other ambiguous reads removed. */
  Stream<Transactions> withOneAmbiguousRead() {
    List<RepeatedRead> ambiguous =
        repeatedReads.stream().filter(RepeatedRead::isAmbiguous).toList();
    return ambiguous.stream()
        .map(keptRead ->
            withoutReads(
                transactions,
                ambiguous.stream().filter(other -> !other.equals(keptRead)).toList()));
  }

  /**
   * Returns the transactions without the given reads.
   *
   * @param repeatedReads in the order of their transactions and steps
   */
  private static Transactions withoutReads(
      Transactions transactions, List<RepeatedRead> repeatedReads) {
    List<List<MicroOp>> steps =
        transactions.all().stream().<List<MicroOp>>map(it -> new ArrayList<>(it.steps())).toList();
    repeatedReads
        .reversed()
        .forEach(repeatedRead -> steps.get(repeatedRead.transaction()).remove(repeatedRead.step()));
    return transactions.withSteps(steps);
  }

  /** Explains in one sentence which repeated value prevented a full check. */
  Reason ambiguityReason() {
    RepeatedRead repeatedRead =
        repeatedReads.stream().filter(RepeatedRead::isAmbiguous).findFirst().orElseThrow();
    MicroOp step = transactions.get(repeatedRead.transaction()).steps().get(repeatedRead.step());
    Object value =
        transactions.hasListValues()
            ? step.listValue().stream()
                .filter(it -> transactions.isRepeated(step.key(), it))
                .findFirst()
                .orElseThrow()
            : step.value();
    return numbering.ambiguityReason(step.key(), value);
  }
}
