package minos.recorded.infer;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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

  /** A step of a transaction is {@code [f, key, value]}. */
  private static final int STEP_LENGTH = 3;

  /** CockroachDB's monotonic workload stores the system timestamp of a row in this field. */
  private static final String TIMESTAMP_FIELD = "sts";

  /** The number of results to sample; an operation's results all have the same shape. */
  private static final int SAMPLE_SIZE = 500;

  private final Columns columns;
  private final JepsenTest test;
  private final Set<String> opNames;

  private AggregateCheckInference(Columns columns, JepsenTest test) {
    this.columns = columns;
    this.test = test;
    opNames = Set.copyOf(columns.operationNames());
  }

  /** The aggregate check for these operations, with its options; empty if a model may fit them. */
  public static Optional<String> inferCheckName(Columns columns, JepsenTest test) {
    return Optional.ofNullable(new AggregateCheckInference(columns, test).inferCheck());
  }

  /**
   * Describes what the history lacks for this check to be meaningful; empty if nothing. Example:
   * bank needs two reads.
   */
  public static Optional<String> missingEvidence(Columns columns, String check) {
    String missing =
        new AggregateCheckInference(columns, JepsenTest.NONE).describeMissingEvidence(check);
    return Optional.ofNullable(missing).map("needs %s, and the history has none"::formatted);
  }

  private @Nullable String describeMissingEvidence(String check) {
    long nonEmptyReads =
        sampleResults("read").stream()
            .filter(result -> !List.of().equals(result) && !Map.of().equals(result))
            .count();
    return switch (check) {
      // If no read has two elements, the history may be of a register that returns one row.
      case "causal-reverse", "causal-reverse:strict" ->
          allResultsMatch("read", result -> result instanceof List<?> rows && rows.size() < 2)
              ? "reads of several elements"
              : null;
      case "dirty-read" -> usesOnly("read", "write") && !hasFailedWrite() ? "failed writes" : null;
      case "bank", "bank:negative-balances" ->
          nonEmptyReads < 2 ? "pairs of reads with balances" : null;
      case "upsert" -> nonEmptyReads == 0 ? "reads that find the record" : null;
      default -> null;
    };
  }

  private boolean hasFailedWrite() {
    return columns
        .operations()
        .anyMatch(
            operation -> columns.isFailed(operation) && columns.nameOf(operation).equals("write"));
  }

  /** Null if no check fits. In each {@link #usesOnly}, only the first operation must occur. */
  private @Nullable String inferCheck() {
    if (usesOnly("transfer", "read") || onlyReadsBalances()) {
      return "bank" + test.bankOptions();
    } else if (usesOnly("drain", "enqueue", "dequeue")) {
      return "total-queue";
    } else if (usesOnly("generate")) {
      return "unique-ids";
    } else if (usesOnly("echo")) {
      return "echo";
    } else if (usesOnly("broadcast", "read")) {
      return "set-full";
    } else if (usesOnly("broadcast", "read", "read-all") || usesOnly("publish", "fetch")) {
      return "broadcast";
    } else if (usesOnly("watch", "write", "final-watch") || usesOnly("final-watch", "write")) {
      return "watch";
    } else if (usesOnly("insert") && hasKeys()) {
      return "adya-g2";
    } else if (usesOnly("upsert", "read") && hasUpsertShape()) {
      return "upsert";
    } else if (usesOnly("inc", "read") && allResultsMatch("inc", Map.class::isInstance)) {
      return "monotonic";
    } else if (usesOnly("read-init", "read", "write")) {
      return "causal";
    } else if (usesOnly("strong-read", "read", "write", "refresh")) {
      return "dirty-read";
    } else if (usesOnly("add", "read")) {
      return inferAddCheck();
    } else if (usesOnly("read", "write")) {
      return isLongFork(columns) ? "long-fork" : inferListReadCheck();
    }
    return isKafka() ? "kafka" : null;
  }

  /** Whether the history uses the required operation, and otherwise only the optional ones. */
  private boolean usesOnly(String required, String... optional) {
    List<String> optionalNames = List.of(optional);
    return opNames.contains(required)
        && opNames.stream().allMatch(f -> f.equals(required) || optionalNames.contains(f));
  }

  private boolean onlyReadsBalances() {
    return usesOnly("read") && allResultsMatch("read", AggregateCheckInference::isBalanceMap);
  }

  private boolean hasKeys() {
    return columns.keyAt(/* key= */ 0) != null; // without keys, the only key is null
  }

  /** Whether the first operation has no argument, and reads return lists. */
  private boolean hasUpsertShape() {
    return columns.argument(0) == Values.NIL
        && sampleResults("read").stream().allMatch(List.class::isInstance);
  }

  private boolean isKafka() {
    boolean hasKafkaOperations =
        KafkaCheck.OPERATIONS.containsAll(opNames)
            && Stream.of("send", "send-commit", "assign", "subscribe").anyMatch(opNames::contains);
    return hasKafkaOperations || (usesOnly("txn", "poll", "crash") && hasSends());
  }

  private static boolean isBalanceMap(@Nullable Object read) {
    return read instanceof Map<?, ?> accounts
        && accounts.size() > 1
        && accounts.values().stream().allMatch(Number.class::isInstance);
  }

  private boolean hasSends() {
    return IntStream.range(0, Math.min(SAMPLE_SIZE, columns.size()))
        .anyMatch(operation ->
            columns.argumentValue(operation) instanceof List<?> steps
                && steps.stream().anyMatch(AggregateCheckInference::isSend));
  }

  private static boolean isSend(@Nullable Object step) {
    return step instanceof List<?> parts && !parts.isEmpty() && "send".equals(parts.getFirst());
  }

  /** The first non-nil results of the operations named {@code f}. */
  private List<@Nullable Object> sampleResults(String f) {
    return columns
        .operations()
        .filter(operation ->
            columns.isOk(operation)
                && columns.result(operation) != Values.NIL
                && columns.nameOf(operation).equals(f))
        .limit(SAMPLE_SIZE)
        .<@Nullable Object>mapToObj(operation -> columns.resultValue(operation))
        .toList();
  }

  /** Whether an operation has results, and all sampled results have the given shape. */
  private boolean allResultsMatch(String f, Predicate<@Nullable Object> shape) {
    List<@Nullable Object> results = sampleResults(f);
    return !results.isEmpty() && results.stream().allMatch(shape);
  }

  /**
   * Picks a set or counter check. The operations do not show which guarantee applies, so this looks
   * at the name of Jepsen's workload, and at the fields that its checker wrote to the results.
   */
  private @Nullable String inferAddCheck() {
    if (allResultsMatch("add", AggregateCheckInference::isMonotonicRow)) {
      return "monotonic";
    } else if (test.hasResultField("stable-count") || test.isWorkload("g-set")) {
      return "set-full";
    } else if (test.hasResultField("recovered")) {
      return "set";
    } else if (test.hasResultField("final-reads") || test.isWorkload("g-counter", "pn-counter")) {
      return "eventual-counter";
    } else if (test.hasResultField("reads") && test.hasResultField("errors")) {
      return "counter";
    }
    int lastInvocationEvent = columns.invoked(columns.size() - 1);
    boolean endsWithFinalRead =
        Boolean.TRUE.equals(columns.furtherFields(lastInvocationEvent).get(FinalReads.FINAL_FIELD));
    if (!endsWithFinalRead) {
      return null;
    }
    if (allResultsMatch("read", Long.class::isInstance)) {
      return "eventual-counter";
    }
    return allResultsMatch("read", Collection.class::isInstance) ? "set-full" : null;
  }

  private static boolean isMonotonicRow(@Nullable Object result) {
    return result instanceof Map<?, ?> row
        && row.containsKey(MonotonicCheck.VALUE_FIELD)
        && row.containsKey(TIMESTAMP_FIELD);
  }

  /** Infers the check for workloads that write scalars and read lists. */
  private @Nullable String inferListReadCheck() {
    boolean readsListsAndWritesScalars =
        allResultsMatch("read", List.class::isInstance)
            && allResultsMatch("write", value -> !(value instanceof List));
    if (!readsListsAndWritesScalars) {
      return null;
    }
    if (allResultsMatch("read", result -> SubkeyOrderCheck.subkeys(result).isPresent())) {
      return "sequential";
    }
    List<List<?>> reads = sampleResults("read").stream().<List<?>>map(List.class::cast).toList();
    // In dirty-read, a write sets all rows of a fixed table to one value, so reads repeat values.
    boolean haveSameLength = reads.stream().map(List::size).distinct().count() == 1;
    boolean readsTableRows =
        haveSameLength && reads.stream().anyMatch(rows -> new HashSet<>(rows).size() < rows.size());
    if (readsTableRows) {
      return "dirty-read";
    }
    Set<@Nullable Object> written = new HashSet<>(sampleResults("write"));
    boolean readsWrittenValues = reads.stream().flatMap(List::stream).anyMatch(written::contains);
    if (!readsWrittenValues) {
      return null;
    }
    // Reading a failed write is always a violation, but only :strict reports it as one.
    return hasFailedWrite() ? "causal-reverse:strict" : "causal-reverse";
  }

  /** Whether each transaction either only reads, or writes 1 to a key that no other writes. */
  private static boolean isLongFork(Columns columns) {
    Set<Object> writtenKeys = new HashSet<>();
    boolean hasMultiKeyRead = false;
    for (int operation = 0; operation < columns.size(); operation++) {
      Object argument = columns.argumentValue(operation);
      if (!(argument instanceof List<?> steps) || steps.isEmpty()) {
        return false;
      }
      if (steps.stream().allMatch(AggregateCheckInference::isRead)) {
        hasMultiKeyRead |= steps.size() > 1;
      } else if (steps.size() == 1
          && steps.getFirst() instanceof List<?> write
          && writesValueOne(write)) {
        boolean isNewKey = writtenKeys.add(write.get(1));
        if (!isNewKey) {
          return false;
        }
      } else {
        return false;
      }
    }
    return hasMultiKeyRead && !writtenKeys.isEmpty();
  }

  private static boolean writesValueOne(List<?> write) {
    return write.size() == STEP_LENGTH && Long.valueOf(1).equals(write.getLast());
  }

  private static boolean isRead(Object step) {
    return step instanceof List<?> parts
        && parts.size() == STEP_LENGTH
        && parts.getFirst() instanceof String verb
        && READS.contains(verb);
  }
}
