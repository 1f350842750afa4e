package minos.store.request;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.history.Op;

/** An operation that a store description can define. */
public enum StoreOperation {
  READ(false, true, "key"),
  WRITE(true, false, "key value"),
  CAS(true, false, "key old new"),
  DELETE(true, false, "key"),
  ADD(true, false, "key value"),
  APPEND(true, false, "key value"),
  ENQUEUE(true, false, "key value"),
  DEQUEUE(true, true, "key"),
  ACQUIRE(true, true, "key owner"),
  RELEASE(true, false, "key owner"),
  TXN(true, true, "value");

  /** The operations that each workload needs. */
  private static final Map<String, Set<StoreOperation>> WORKLOADS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("read-write", EnumSet.of(READ, WRITE)),
              Map.entry("register", EnumSet.of(READ, WRITE, CAS)),
              Map.entry("cas-register", EnumSet.of(READ, WRITE, CAS)),
              Map.entry("key-value", EnumSet.of(READ, WRITE, CAS, DELETE)),
              Map.entry("set", EnumSet.of(READ, ADD)),
              Map.entry("counter", EnumSet.of(READ, ADD)),
              Map.entry("list-append", EnumSet.of(READ, APPEND)),
              Map.entry("queue", EnumSet.of(ENQUEUE, DEQUEUE)),
              Map.entry("lock", EnumSet.of(READ, ACQUIRE, RELEASE)),
              Map.entry("mutex", EnumSet.of(ACQUIRE, RELEASE)),
              Map.entry("txn-list-append", EnumSet.of(TXN)),
              Map.entry("txn-rw-register", EnumSet.of(TXN))));

  private final boolean changes;
  private final boolean returnsValue;
  private final String placeholders;

  /**
   * @param changes whether it may take effect once the request is sent
   * @param returnsValue whether the answer contains the result
   * @param placeholders placeholders of the request besides those of the server, separated by
   *     spaces
   */
  StoreOperation(boolean changes, boolean returnsValue, String placeholders) {
    this.changes = changes;
    this.returnsValue = returnsValue;
    this.placeholders = placeholders;
  }

  public boolean changes() {
    return changes;
  }

  public boolean returnsValue() {
    return returnsValue;
  }

  public List<String> placeholders() {
    return List.of(placeholders.split(" ", -1));
  }

  /** The name in store descriptions and client programs. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The names of all operations, for error messages. */
  public static String all() {
    return Arrays.stream(values()).map(StoreOperation::word).collect(Collectors.joining(", "));
  }

  /** The workloads that need only these operations. */
  public static List<String> workloads(Set<StoreOperation> operations) {
    return WORKLOADS.entrySet().stream()
        .filter(each -> operations.containsAll(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The operations that the given workloads need. */
  public static Set<StoreOperation> of(List<String> workloads) {
    Set<StoreOperation> operations = EnumSet.noneOf(StoreOperation.class);
    workloads.forEach(name -> operations.addAll(WORKLOADS.getOrDefault(name, Set.of())));
    return operations;
  }

  public static Optional<StoreOperation> named(String word) {
    return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
  }

  /** Whether the result is a list: for reads of sets and lists, and for transactions. */
  static boolean returnsList(Op op) {
    Object object = op.extra().getOrDefault("object", "");
    return op.f().equals("txn")
        || (op.f().equals("read") && (object.equals("set") || object.equals("list")));
  }

  /**
   * The operation for an entry of the history. {@code get} and {@code put} mean {@code read} and
   * {@code write}.
   *
   * @throws IllegalArgumentException if no store can support it
   */
  public static StoreOperation of(Op op) {
    String word =
        switch (op.f()) {
          case "get" -> "read";
          case "put" -> "write";
          default -> op.f();
        };
    return named(word)
        .orElseThrow(() -> new IllegalArgumentException("unknown store operation " + op.f()));
  }
}
