package minos.store.client;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.local.UniqueNumber;
import minos.store.description.StoreDescription;
import minos.store.request.EmbeddedKeys;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * Isolates a run's data in an attached (already running) store. Built-in clients prefix their keys
 * and tables. Other clients add a large offset to each key, since some stores accept only numbers.
 * The history keeps the original keys. Operations that cannot be isolated are rejected.
 */
public final class RunKeys {
  /** Small enough to keep all keys below 2^53, so that JavaScript reads them exactly. */
  private static final long KEYS_PER_RUN = 10_000_000;

  /** Keys in [0, limit) map to offset + key. Other keys get sequential slots above the limit. */
  private static final long DIRECT_KEY_LIMIT = KEYS_PER_RUN / 2;

  private static final Set<String> OPERATIONS_WITHOUT_KEY_FIELD =
      Set.of("txn", "send", "send-commit", "send-abort", "poll");

  /** A number without sign or leading zeros, short enough for a long. */
  private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,17}");

  private final StoreDescription store;
  private final String prefix;

  /** Added to each key; 0 if the store is not attached, or if its clients use the prefix. */
  private final long offset;

  /** A delete for each register that may have been written. */
  private final Map<Long, Op> deletesByKey = new ConcurrentSkipListMap<>();

  /**
   * The slot in the run's key range for each key that is negative or too large for a plain offset.
   */
  private final Map<Long, Long> slotsByKey = new HashMap<>();

  private volatile boolean hasUndeletableObjects;

  public RunKeys(StoreDescription store) {
    this.store = store;
    long runId = store.attachment().isPresent() ? UniqueNumber.next() : 0;
    this.prefix = runId == 0 ? "" : "minos_" + runId + "_";
    this.offset = store.clients().driver().isPresent() ? 0 : runId * KEYS_PER_RUN;
  }

  /** The key prefix for built-in clients; empty if the store is not attached. */
  public String prefix() {
    return prefix;
  }

  public long firstKey() {
    return offset;
  }

  /** Tells the user where the data of the run is; empty if the store is not attached. */
  public Optional<String> dataLocationNote() {
    if (store.attachment().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        offset == 0
            ? "the keys and tables of this run begin with " + prefix
            : "the keys of this run are " + offset + " to " + (offset + KEYS_PER_RUN - 1));
  }

  /** The operation that deletes a register. */
  public static Op deleteOp(long key) {
    return StoreOperations.withoutArgument("delete", key);
  }

  /** The operations that delete the run's registers. */
  public Collection<Op> deleteOps() {
    return deletesByKey.values();
  }

  /** Whether the run changed objects that cannot be deleted, such as queues. */
  public boolean hasUndeletableObjects() {
    return hasUndeletableObjects;
  }

  public Client wrap(Client client) {
    if (offset == 0) {
      return client;
    }
    return new Client() {
      @Override
      public void invoke(Op op, Consumer<Completion> done) {
        client.invoke(toStore(op), completion -> done.accept(fromStore(op, completion)));
      }

      @Override
      public void prepare(Op read, Runnable ready) {
        client.prepare(toStore(read), ready);
      }

      @Override
      public void close() {
        client.close();
      }
    };
  }

  /**
   * Translates the keys of an operation for the store. An operation without a key, as in the bank
   * workload, gets the run's first key.
   *
   * @throws IllegalArgumentException if the operation could touch data that is not the run's. Minos
   *     also checks this before the run, but only on sample operations.
   */
  public Op toStore(Op op) {
    if (offset == 0) {
      return op;
    }
    Optional<String> whyUnsafe = store.whyUnsafe(op);
    if (whyUnsafe.isPresent()) {
      throw new IllegalArgumentException(whyUnsafe.get());
    }
    Object key = op.key();
    boolean needsNoKey =
        OPERATIONS_WITHOUT_KEY_FIELD.contains(op.f()) && EmbeddedKeys.hasKeysInValue(op);
    Object defaultKey = needsNoKey ? null : (Object) offset;
    Object storeKey = key == null ? defaultKey : toStoreKey(key);
    Object value = EmbeddedKeys.replace(op, op.value(), this::toStoreKey);
    Op storeOp =
        new Op(op.index(), op.time(), op.process(), op.type(), op.f(), storeKey, value, op.extra());
    if (StoreOperations.mayChangeState(op.f())) {
      trackForDelete(storeOp);
    }
    return storeOp;
  }

  /**
   * Translates the keys of a result back for the history.
   *
   * @param op the operation with its original keys
   */
  public Client.Completion fromStore(Op op, Client.Completion completion) {
    if (offset == 0) {
      return completion;
    }
    Object runData = withoutForeignData(op, completion.value());
    Map<String, Object> extra = new HashMap<>(completion.extra());
    if (!Objects.equals(runData, completion.value())) {
      extra.remove(Op.EXCHANGE); // The raw answer contains data from outside the run.
    }
    Object value = EmbeddedKeys.replace(op, runData, key -> toHistoryKey(key).orElse(key));
    return new Client.Completion(completion.type(), value, extra);
  }

  /**
   * Removes objects outside the run's key range from a read's result; they must be neither checked
   * nor recorded.
   */
  private @Nullable Object withoutForeignData(Op op, @Nullable Object result) {
    boolean returnsValuesByKey =
        EmbeddedKeys.readsAllAccounts(op)
            || (EmbeddedKeys.hasKeysInValue(op) && !StoreOperations.mayChangeState(op.f()));
    if (!returnsValuesByKey || !(result instanceof Map<?, ?> byKey)) {
      return result;
    }
    Map<String, @Nullable Object> runData = new TreeMap<>();
    byKey.forEach((key, value) -> runData.put(String.valueOf(key), value));
    runData.keySet().removeIf(key -> toHistoryKey(key).isEmpty());
    return runData;
  }

  private void trackForDelete(Op storeOp) {
    if (StoreOperations.objectKind(storeOp).equals("register")
        && storeOp.key() instanceof Long key) {
      deletesByKey.computeIfAbsent(key, RunKeys::deleteOp);
    } else {
      hasUndeletableObjects = true;
    }
  }

  private synchronized Object toStoreKey(Object key) {
    if (key instanceof Long number) {
      if (number >= 0 && number < DIRECT_KEY_LIMIT) {
        return offset + number;
      }
      long slot = slotsByKey.computeIfAbsent(number, any -> DIRECT_KEY_LIMIT + slotsByKey.size());
      return offset + slot;
    }
    String name = key.toString();
    return NUMBER.matcher(name).matches()
        ? toStoreKey(Long.valueOf(name)).toString()
        : offset + "-" + name;
  }

  /** The inverse of {@link #toStoreKey}; empty for a key outside the run's range. */
  private synchronized Optional<Object> toHistoryKey(Object key) {
    if (key instanceof Long number) {
      long slot = number - offset;
      return slot >= 0 && slot < DIRECT_KEY_LIMIT
          ? Optional.<Object>of(slot)
          : slotsByKey.entrySet().stream()
              .filter(entry -> entry.getValue() == slot)
              .<Object>map(Map.Entry::getKey)
              .findFirst();
    }
    String name = key.toString();
    if (NUMBER.matcher(name).matches()) {
      return toHistoryKey(Long.valueOf(name)).map(Object::toString);
    }
    String namePrefix = offset + "-";
    return name.startsWith(namePrefix)
        ? Optional.of(name.substring(namePrefix.length()))
        : Optional.empty();
  }
}
