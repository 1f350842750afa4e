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
 * Enumerates the ways to assign reads of repeated values to the writes that they may have seen.
 * Each write of such a value gets a unique number, and each read gets the number of one write.
 */
final class ReadToWriteAssignments {
  private final Transactions transactions;
  private final RepeatedValueNumbering numbering;
  private final List<Slot> slots = new ArrayList<>();
  private final List<RepeatedRead> repeatedReads = new ArrayList<>();

  /**
   * Whether no assignment explains the reads. In that case an assignment that violates the order of
   * the writes is used, so that the checker finds the anomaly.
   */
  private boolean isImpossible;

  /** A value that was read, and the writes that it may come from. */
  private static final class Slot {
    private final List<@Nullable Object> candidates;

    /**
     * The writes that are already assigned to equal elements of the same list, and so cannot be
     * assigned again.
     */
    private final Set<@Nullable Object> taken;

    /** Whether a write is compatible with the previous choices. */
    private final Predicate<@Nullable Object> fits;

    private int chosen = -1;

    private Slot(
        List<@Nullable Object> candidates,
        Set<@Nullable Object> taken,
        Predicate<@Nullable Object> fits) {
      this.candidates = candidates;
      this.taken = taken;
      this.fits = fits;
    }

    @Nullable Object write() {
      return candidates.get(chosen);
    }

    /** Chooses the next possible write for a read; returns false if there is none. */
    boolean next() {
      reset(chosen);
      do {
        chosen++;
      } while (chosen < candidates.size()
          && (!fits.test(candidates.get(chosen)) || !taken.add(candidates.get(chosen))));
      return chosen < candidates.size();
    }

    void reset(int to) {
      if (chosen >= 0 && chosen < candidates.size()) {
        taken.remove(candidates.get(chosen));
      }
      chosen = to;
    }
  }

  /**
   * A read that found repeated values.
   *
   * @param step its position in the transaction
   * @param slots by position in the list that was read; a register has only one
   */
  private record RepeatedRead(int transaction, int step, Map<Integer, Slot> slots) {
    boolean isAmbiguous() {
      return slots.values().stream().anyMatch(slot -> slot.candidates.size() > 1);
    }
  }

  ReadToWriteAssignments(Transactions transactions, Isolation isolation) {
    this.transactions = transactions;
    numbering = new RepeatedValueNumbering(transactions, isolation);
    if (transactions.areLists()) {
      matchLists(isolation.level() == Isolation.Level.READ_UNCOMMITTED);
    } else {
      transactions.all().forEach(one -> matchRegisters(one, isolation));
    }
    if (!assignFrom(0)) {
      isImpossible = true;
      assignFrom(0);
    }
  }

  private Slot addSlot(List<@Nullable Object> candidates) {
    return addSlot(new Slot(candidates, new HashSet<>(), write -> true));
  }

  private Slot addSlot(Slot slot) {
    slots.add(slot);
    return slot;
  }

  private void matchRegisters(RecordedTransaction transaction, Isolation isolation) {
    boolean readsOneVersion = isolation.level().isAtLeast(Isolation.Level.READ_ATOMIC);
    Map<MicroOp, Slot> earlier = new HashMap<>();
    List<MicroOp> steps = transaction.steps();
    for (int at = 0; at < steps.size(); at++) {
      MicroOp step = steps.get(at);
      if (!step.reads() || !transactions.isRepeated(step.key(), step.value())) {
        continue;
      }
      boolean followsOwnWrite =
          steps.subList(0, at).stream().anyMatch(one -> one.writes(step.key()));
      Slot slot =
          readsOneVersion && !followsOwnWrite && earlier.containsKey(step)
              ? earlier.get(step)
              : addSlot(numbering.candidateWrites(transaction, at));
      earlier.putIfAbsent(step, slot);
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
   * @param allowsDirtyReads whether lists may have aborted elements and need not be prefixes of
   *     each other
   */
  private void matchLists(boolean allowsDirtyReads) {
    Map<Integer, List<?>> longest = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (MicroOp step : transaction.steps()) {
        if (step.reads()) {
          longest.merge(step.key(), step.list(), (one, two) -> two.size() > one.size() ? two : one);
        }
      }
    }
    Map<ListRead, Map<Integer, Slot>> slotsByRead = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (int at = 0; at < transaction.steps().size(); at++) {
        MicroOp step = transaction.steps().get(at);
        if (!step.reads()
            || step.list().stream().noneMatch(one -> transactions.isRepeated(step.key(), one))) {
          continue;
        }
        List<?> longestList = longest.getOrDefault(step.key(), List.of());
        boolean isPrefix =
            !allowsDirtyReads && step.list().equals(longestList.subList(0, step.list().size()));
        ListRead read = new ListRead(step.key(), isPrefix ? longestList : step.list(), isPrefix);
        Map<Integer, Slot> readSlots =
            new HashMap<>(slotsByRead.computeIfAbsent(read, one -> slots(one, allowsDirtyReads)));
        readSlots.keySet().removeIf(place -> place >= step.list().size());
        repeatedReads.add(new RepeatedRead(transaction.number(), at, readSlots));
      }
    }
  }

  private Map<Integer, Slot> slots(ListRead read, boolean allowsDirtyReads) {
    Map<Integer, Slot> all = new HashMap<>();
    Map<Object, Set<@Nullable Object>> taken = new HashMap<>();
    Map<Object, Integer> seen = new HashMap<>();
    for (int place = 0; place < read.list().size(); place++) {
      Object element = read.list().get(place);
      if (!transactions.isRepeated(read.key(), element)) {
        continue;
      }
      List<@Nullable Object> candidates = numbering.candidateWrites(read.key(), element);
      long needed = read.list().stream().filter(element::equals).count();
      int earlierOccurrences = seen.merge(element, 1, Integer::sum) - 1;
      if (needed > candidates.size() || !(read.isPrefix() || allowsDirtyReads)) {
        // This read is an anomaly whichever write it saw, so any one will do.
        int any = Math.min(earlierOccurrences, candidates.size() - 1);
        all.put(place, addSlot(candidates.subList(any, any + 1)));
        continue;
      }
      int here = place;
      Predicate<@Nullable Object> fits =
          write ->
              !read.isPrefix()
                  || isImpossible
                  || numbering.mayFollow(
                      read.key(), here == 0 ? null : write(read, all, here - 1), write);
      all.put(
          place,
          addSlot(
              new Slot(candidates, taken.computeIfAbsent(element, none -> new HashSet<>()), fits)));
    }
    return all;
  }

  private static Object write(ListRead read, Map<Integer, Slot> slots, int place) {
    Slot slot = slots.get(place);
    return Objects.requireNonNull(slot == null ? read.list().get(place) : slot.write());
  }

  /**
   * Chooses a write for each slot from an index on, and changes earlier choices if needed; returns
   * false if no choice is left.
   */
  private boolean assignFrom(int from) {
    int at = from;
    while (at >= 0 && at < slots.size()) {
      if (slots.get(at).next()) {
        at++;
      } else {
        slots.get(at).reset(-1);
        at--;
      }
    }
    return at >= 0;
  }

  /** Advances to the next assignment; returns false if there is none. */
  boolean next() {
    return !isImpossible && assignFrom(slots.size() - 1);
  }

  /** Whether there is only one possible assignment. */
  boolean isUnique() {
    return repeatedReads.stream().noneMatch(RepeatedRead::isAmbiguous);
  }

  /** The transactions under the current assignment: each read returns the value of its write. */
  Transactions current() {
    List<List<MicroOp>> steps = numbering.steps();
    for (RepeatedRead repeatedRead : repeatedReads) {
      MicroOp step = transactions.get(repeatedRead.transaction()).steps().get(repeatedRead.step());
      steps
          .get(repeatedRead.transaction())
          .set(repeatedRead.step(), step.withValue(assignedValue(step, repeatedRead)));
    }
    return transactions.withSteps(steps);
  }

  private @Nullable Object assignedValue(MicroOp step, RepeatedRead repeatedRead) {
    if (!transactions.areLists()) {
      return repeatedRead.slots().values().iterator().next().write();
    }
    List<@Nullable Object> list = new ArrayList<>(step.list());
    repeatedRead.slots().forEach((place, slot) -> list.set(place, slot.write()));
    return list;
  }

  /** The transactions without those reads that may have seen several writes. */
  Transactions withoutAmbiguousReads() {
    return without(current(), repeatedReads.stream().filter(RepeatedRead::isAmbiguous).toList());
  }

  /**
   * For each read that may have seen several writes, the transactions without all other reads of
   * that kind.
   */
  Stream<Transactions> withOneAmbiguousRead() {
    List<RepeatedRead> ambiguous =
        repeatedReads.stream().filter(RepeatedRead::isAmbiguous).toList();
    return ambiguous.stream()
        .map(one ->
            without(transactions, ambiguous.stream().filter(two -> !two.equals(one)).toList()));
  }

  /**
   * @param repeatedReads in the order of their transactions and steps
   */
  private static Transactions without(Transactions transactions, List<RepeatedRead> repeatedReads) {
    List<List<MicroOp>> steps =
        transactions.all().stream()
            .<List<MicroOp>>map(one -> new ArrayList<>(one.steps()))
            .toList();
    repeatedReads
        .reversed()
        .forEach(repeatedRead -> steps.get(repeatedRead.transaction()).remove(repeatedRead.step()));
    return transactions.withSteps(steps);
  }

  /** Explains in one sentence why not everything could be checked. */
  Reason doubt() {
    RepeatedRead repeatedRead =
        repeatedReads.stream().filter(RepeatedRead::isAmbiguous).findFirst().orElseThrow();
    MicroOp step = transactions.get(repeatedRead.transaction()).steps().get(repeatedRead.step());
    Object value =
        transactions.areLists()
            ? step.list().stream()
                .filter(one -> transactions.isRepeated(step.key(), one))
                .findFirst()
                .orElseThrow()
            : step.value();
    return numbering.doubt(step.key(), value);
  }
}
