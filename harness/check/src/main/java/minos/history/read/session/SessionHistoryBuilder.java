package minos.history.read.session;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import minos.history.Op;
import minos.history.read.event.HistoryAssembler;
import org.jspecify.annotations.Nullable;

/**
 * Builds a history from transactions without timestamps. Only the order within a session is known;
 * the order across sessions is arbitrary.
 */
public final class SessionHistoryBuilder {
  // The positions within a step, such as ["w", "x", 3].
  private static final int KIND = 0;
  private static final int KEY = 1;
  private static final int VALUE = 2;

  /** For each session, its transactions in order. */
  private final Map<Long, List<Transaction>> sessions = new TreeMap<>();

  /**
   * A recorded transaction.
   *
   * @param steps its reads and writes, such as {@code ["w", "x", 3]} and {@code ["r", "x", null]}
   */
  private record Transaction(List<List<@Nullable Object>> steps, Op.Type outcome) {}

  void add(long session, List<List<@Nullable Object>> steps, boolean isCommitted) {
    add(session, steps, isCommitted ? Op.Type.OK : Op.Type.FAIL);
  }

  /**
   * Appends a transaction to a session.
   *
   * @param outcome may be {@link Op.Type#INFO} only for the last transaction of a session
   */
  void add(long session, List<List<@Nullable Object>> steps, Op.Type outcome) {
    sessions
        .computeIfAbsent(session, unused -> new ArrayList<>())
        .add(new Transaction(steps, outcome));
  }

  /** Treats a read of 0 as a read of the initial value, unless 0 was written to its key. */
  public void treatZeroAsInitial() {
    List<List<@Nullable Object>> zeroSteps =
        sessions.values().stream()
            .flatMap(List::stream)
            .flatMap(txn -> txn.steps().stream())
            .filter(step -> step.get(VALUE) instanceof Number value && value.longValue() == 0)
            .toList();
    Set<@Nullable Object> keysWrittenWithZero = new HashSet<>();
    zeroSteps.stream()
        .filter(step -> !"r".equals(step.get(KIND)))
        .forEach(step -> keysWrittenWithZero.add(step.get(KEY)));
    zeroSteps.stream()
        .filter(step -> !keysWrittenWithZero.contains(step.get(KEY)))
        .forEach(step -> step.set(VALUE, null));
  }

  /** Number of transactions. */
  int size() {
    return sessions.values().stream().mapToInt(List::size).sum();
  }

  public HistoryAssembler build() {
    HistoryAssembler assembler = new HistoryAssembler();
    assembler.builder().markWithoutRealTime();
    int maxSessionSize = sessions.values().stream().mapToInt(List::size).max().orElse(0);
    for (int position = 0; position < maxSessionSize; position++) {
      int process = 0;
      for (List<Transaction> session : sessions.values()) {
        if (position < session.size()) {
          Transaction transaction = session.get(position);
          add(assembler, process, Op.Type.INVOKE, transaction);
          add(assembler, process, transaction.outcome(), transaction);
        }
        process++;
      }
    }
    return assembler;
  }

  private static void add(
      HistoryAssembler assembler, int process, Op.Type type, Transaction transaction) {
    assembler.addInOrder(
        new Op(
            assembler.numbering().nextIndex(),
            assembler.numbering().nextTime(),
            process,
            type,
            "txn",
            /* key= */ null,
            transaction.steps(),
            /* extra= */ Map.of()));
  }
}
