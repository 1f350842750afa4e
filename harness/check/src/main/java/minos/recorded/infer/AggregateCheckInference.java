package minos.recorded.infer;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.check.aggregate.FinalReads;
import minos.check.aggregate.kafka.KafkaCheck;
import minos.check.aggregate.visibility.MonotonicCheck;
import minos.check.aggregate.visibility.SubkeyOrderCheck;
import minos.history.Columns;
import minos.history.Values;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the workloads of Jepsen and Maelstrom that have an aggregate check instead of a model.
 */
public final class AggregateCheckInference {
  private static final Set<String> READS = Set.of("r", "read");
  private static final int STEP_PARTS = 3;

  /** How many results to look at; they all have one shape. */
  private static final int SAMPLE = 500;

  private final Columns columns;
  private final JepsenTest test;
  private final Set<String> operations;

  private AggregateCheckInference(Columns columns, JepsenTest test) {
    this.columns = columns;
    this.test = test;
    operations =
        IntStream.range(0, columns.fs()).mapToObj(columns::fAt).collect(Collectors.toSet());
  }

  /** The aggregate check for these operations, with its options; empty if a model may fit them. */
  public static Optional<String> of(Columns columns, JepsenTest test) {
    return Optional.ofNullable(new AggregateCheckInference(columns, test).check());
  }

  /** Says what the history lacks for this check to find anything, such as a second total. */
  public static Optional<String> missingEvidence(Columns columns, String check) {
    return Optional.ofNullable(new AggregateCheckInference(columns, JepsenTest.NONE).lack(check))
        .map("is about %s, and the history has none"::formatted);
  }

  private @Nullable String lack(String check) {
    long filledReads =
        results("read").stream()
            .filter(found -> !List.of().equals(found) && !Map.of().equals(found))
            .count();
    return switch (check) {
      // Its operations could as well be those of a register whose reads return rows.
      case "causal-reverse", "causal-reverse:strict" ->
          all("read", found -> found instanceof List<?> all && all.size() < 2)
              ? "reads of several elements"
              : null;
      case "dirty-read" -> has("read", "write") && !hasFailedWrite() ? "failed writes" : null;
      case "bank", "bank:negative-balances" ->
          filledReads < 2 ? "pairs of reads with balances" : null;
      case "upsert" -> filledReads == 0 ? "reads that find the record" : null;
      default -> null;
    };
  }

  private boolean hasFailedWrite() {
    return IntStream.range(0, columns.size())
        .anyMatch(one -> columns.isFailed(one) && columns.fAt(columns.f(one)).equals("write"));
  }

  private @Nullable String check() {
    if (has("transfer", "read")
        || (has("read") && all("read", AggregateCheckInference::isBalances))) {
      return "bank" + test.bankOptions();
    } else if (has("drain", "enqueue", "dequeue")) {
      return "total-queue";
    } else if (has("generate")) {
      return "unique-ids";
    } else if (has("echo")) {
      return "echo";
    } else if (has("broadcast", "read")) {
      return "set-full";
    } else if (has("broadcast", "read", "read-all")) {
      return "broadcast";
    } else if (has("insert") && columns.keyAt(0) != null) {
      return "adya-g2";
    } else if (has("upsert", "read")
        && columns.argument(0) == Values.NIL
        && results("read").stream().allMatch(List.class::isInstance)) {
      return "upsert";
    } else if (has("inc", "read") && all("inc", Map.class::isInstance)) {
      return "monotonic";
    } else if (has("read-init", "read", "write")) {
      return "causal";
    } else if (has("strong-read", "read", "write", "refresh")) {
      return "dirty-read";
    } else if (has("add", "read")) {
      return ofAdditions();
    } else if (has("read", "write")) {
      return isLongFork(columns) ? "long-fork" : ofReadsOfMany();
    }
    boolean isKafka =
        KafkaCheck.OPERATIONS.containsAll(operations)
            && Stream.of("send", "send-commit", "assign", "subscribe")
                .anyMatch(operations::contains);
    return isKafka || (has("txn", "poll", "crash") && hasSends()) ? "kafka" : null;
  }

  /** Whether the history has the first operation, and none but these. */
  private boolean has(String... names) {
    return operations.contains(names[0]) && List.of(names).containsAll(operations);
  }

  private static boolean isBalances(@Nullable Object read) {
    return read instanceof Map<?, ?> accounts
        && accounts.size() > 1
        && accounts.values().stream().allMatch(Number.class::isInstance);
  }

  private boolean hasSends() {
    return IntStream.range(0, Math.min(SAMPLE, columns.size()))
        .anyMatch(operation ->
            columns.values().get(columns.argument(operation)) instanceof List<?> steps
                && steps.stream()
                    .anyMatch(step ->
                        step instanceof List<?> parts
                            && !parts.isEmpty()
                            && "send".equals(parts.getFirst())));
  }

  /** The first results of an operation that are not nil. */
  private List<@Nullable Object> results(String f) {
    return IntStream.range(0, columns.size())
        .filter(one ->
            columns.isOk(one)
                && columns.result(one) != Values.NIL
                && columns.fAt(columns.f(one)).equals(f))
        .limit(SAMPLE)
        .<@Nullable Object>mapToObj(one -> columns.values().get(columns.result(one)))
        .toList();
  }

  /** Whether an operation has results, and all of them have a shape. */
  private boolean all(String f, Predicate<@Nullable Object> shape) {
    List<@Nullable Object> results = results(f);
    return !results.isEmpty() && results.stream().allMatch(shape);
  }

  /**
   * Sets and counters have the same operations whatever they promise; the run tells which it was.
   */
  private @Nullable String ofAdditions() {
    if (all(
        "add",
        row ->
            row instanceof Map<?, ?> map
                && map.containsKey(MonotonicCheck.VALUE)
                && map.containsKey("sts"))) {
      return "monotonic";
    } else if (test.reports("stable-count") || test.isWorkload("g-set")) {
      return "set-full";
    } else if (test.reports("recovered")) {
      return "set";
    } else if (test.reports("final-reads") || test.isWorkload("g-counter", "pn-counter")) {
      return "eventual-counter";
    } else if (test.reports("reads") && test.reports("errors")) {
      return "counter";
    }
    boolean endsMarked =
        Boolean.TRUE.equals(
            columns.furtherFields(columns.invoked(columns.size() - 1)).get(FinalReads.MARK));
    if (!endsMarked) {
      return null;
    }
    return all("read", Long.class::isInstance)
        ? "eventual-counter"
        : all("read", Collection.class::isInstance) ? "set-full" : null;
  }

  /** The workloads whose writes have one value each, and whose reads return many. */
  private @Nullable String ofReadsOfMany() {
    if (!all("read", List.class::isInstance) || !all("write", value -> !(value instanceof List))) {
      return null;
    }
    if (all("read", result -> SubkeyOrderCheck.subkeys(result).isPresent())) {
      return "sequential";
    }
    List<List<?>> reads = results("read").stream().<List<?>>map(List.class::cast).toList();
    boolean hasRows =
        reads.stream().map(List::size).distinct().count() == 1
            && reads.stream().anyMatch(rows -> new HashSet<>(rows).size() < rows.size());
    if (hasRows) {
      return "dirty-read";
    }
    Set<@Nullable Object> written = new HashSet<>(results("write"));
    boolean hasSets = reads.stream().flatMap(List::stream).anyMatch(written::contains);
    // A failed write that is found is a violation whichever of these workloads it was.
    return !hasSets ? null : hasFailedWrite() ? "causal-reverse:strict" : "causal-reverse";
  }

  /** Whether each transaction writes 1 to a key of its own, or reads several keys. */
  private static boolean isLongFork(Columns columns) {
    Set<Object> written = new HashSet<>();
    boolean readsSeveral = false;
    for (int operation = 0; operation < columns.size(); operation++) {
      Object argument = columns.values().get(columns.argument(operation));
      if (!(argument instanceof List<?> steps) || steps.isEmpty()) {
        return false;
      }
      if (steps.stream().allMatch(AggregateCheckInference::isRead)) {
        readsSeveral |= steps.size() > 1;
      } else if (steps.size() > 1
          || !(steps.getFirst() instanceof List<?> write)
          || write.size() != STEP_PARTS
          || !Long.valueOf(1).equals(write.getLast())
          || !written.add(write.get(1))) {
        return false;
      }
    }
    return readsSeveral && !written.isEmpty();
  }

  private static boolean isRead(Object step) {
    return step instanceof List<?> parts
        && parts.size() == STEP_PARTS
        && parts.getFirst() instanceof String verb
        && READS.contains(verb);
  }
}
