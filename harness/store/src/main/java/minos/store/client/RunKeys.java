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
import minos.store.request.KeysInValues;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the data of a run apart from all other data of an attached store. Built-in clients put a
 * prefix before their keys and tables; for other clients, whose stores may know only numbers, each
 * key is raised by a large number. The history has the plain keys. Operations that the store would
 * get without such a key are refused.
 */
public final class RunKeys {
  /** Keeps keys below 2^53, so that JavaScript reads them exactly. */
  private static final long KEYS_PER_RUN = 10_000_000;

  /** Keys from 0 to below this one are raised; all others take the places after them in turn. */
  private static final long RAISED_KEYS = KEYS_PER_RUN / 2;

  private static final Set<String> GET_NO_KEY =
      Set.of("txn", "send", "send-commit", "send-abort", "poll");
  private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,17}");

  private final StoreDescription store;
  private final String prefix;
  private final long offset;

  /** A removal for each register that may have been written. */
  private final Map<Long, Op> registers = new ConcurrentSkipListMap<>();

  /** The place in the range of the run, by each key that is negative or too large to be raised. */
  private final Map<Long, Long> places = new HashMap<>();

  private volatile boolean hasOtherObjects;

  public RunKeys(StoreDescription store) {
    this.store = store;
    long number = store.attached().isPresent() ? UniqueNumber.next() : 0;
    this.prefix = number == 0 ? "" : "minos_" + number + "_";
    this.offset = store.clients().driver().isPresent() ? 0 : number * KEYS_PER_RUN;
  }

  /** For built-in clients; empty if the store is not attached. */
  public String prefix() {
    return prefix;
  }

  public long firstKey() {
    return offset;
  }

  /** Tells the user where the data of the run is; empty if the store is not attached. */
  public Optional<String> notice() {
    return store
        .attached()
        .map(any ->
            offset == 0
                ? "the keys and tables of this run begin with " + prefix
                : "the keys of this run are " + offset + " to " + (offset + KEYS_PER_RUN - 1));
  }

  /** The operation that removes a register. */
  public static Op removal(long key) {
    return new Op(0, 0, 0, Op.Type.INVOKE, "delete", key, null, Map.of());
  }

  /** The operations that remove the registers of the run. */
  public Collection<Op> removals() {
    return registers.values();
  }

  /** Whether the run has changed objects that no operation removes, such as queues. */
  public boolean hasOtherObjects() {
    return hasOtherObjects;
  }

  public Client around(Client client) {
    return offset == 0
        ? client
        : new Client() {
          @Override
          public void invoke(Op op, Consumer<Completion> done) {
            client.invoke(sent(op), completion -> done.accept(received(op, completion)));
          }

          @Override
          public void prepare(Op read, Runnable ready) {
            client.prepare(sent(read), ready);
          }

          @Override
          public void close() {
            client.close();
          }
        };
  }

  /**
   * The operation as the store gets it; one without a key, as those of a bank, gets the first.
   *
   * @throws IllegalArgumentException if it could touch other data. Workloads are refused before the
   *     run by a sample of their operations, which may miss a rare one
   */
  public Op sent(Op op) {
    if (offset == 0) {
      return op;
    }
    Optional<String> obstacle = store.whyUnconfined(op);
    if (obstacle.isPresent()) {
      throw new IllegalArgumentException(obstacle.get());
    }
    Object key = op.key();
    Object usual = GET_NO_KEY.contains(op.f()) && KeysInValues.areIn(op) ? null : (Object) offset;
    Op sent =
        new Op(
            op.index(),
            op.time(),
            op.process(),
            op.type(),
            op.f(),
            key == null ? usual : raised(key),
            KeysInValues.replace(op, op.value(), this::raised),
            op.extra());
    if (StoreOperations.changes(op.f())) {
      remember(sent);
    }
    return sent;
  }

  /**
   * @param op as the history has it
   */
  public Client.Completion received(Op op, Client.Completion completion) {
    if (offset == 0) {
      return completion;
    }
    Object own = withoutOthers(op, completion.value());
    Map<String, Object> extra = new HashMap<>(completion.extra());
    if (!Objects.equals(own, completion.value())) {
      extra.remove(Op.EXCHANGE); // the raw answer has the data of others
    }
    Object value = KeysInValues.replace(op, own, key -> plain(key).orElse(key));
    return new Client.Completion(completion.type(), value, extra);
  }

  /** A read may return objects of others, too, which must neither count nor be recorded. */
  private @Nullable Object withoutOthers(Op op, @Nullable Object result) {
    boolean readsByKey =
        KeysInValues.readsAllAccounts(op)
            || (KeysInValues.areIn(op) && !StoreOperations.changes(op.f()));
    if (!readsByKey || !(result instanceof Map<?, ?> byKey)) {
      return result;
    }
    Map<String, @Nullable Object> own = new TreeMap<>();
    byKey.forEach((key, value) -> own.put(String.valueOf(key), value));
    own.keySet().removeIf(key -> plain(key).isEmpty());
    return own;
  }

  private void remember(Op sent) {
    if (StoreOperations.object(sent).equals("register") && sent.key() instanceof Long key) {
      registers.computeIfAbsent(key, RunKeys::removal);
    } else {
      hasOtherObjects = true;
    }
  }

  private synchronized Object raised(Object key) {
    if (key instanceof Long number) {
      return number >= 0 && number < RAISED_KEYS
          ? offset + number
          : offset + places.computeIfAbsent(number, any -> RAISED_KEYS + places.size());
    }
    String name = key.toString();
    return NUMBER.matcher(name).matches()
        ? raised(Long.valueOf(name)).toString()
        : offset + "-" + name;
  }

  /** The reverse of {@link #raised}; empty for a key that is not the run's. */
  private synchronized Optional<Object> plain(Object key) {
    if (key instanceof Long number) {
      long place = number - offset;
      return place >= 0 && place < RAISED_KEYS
          ? Optional.<Object>of(place)
          : places.entrySet().stream()
              .filter(taken -> taken.getValue() == place)
              .<Object>map(Map.Entry::getKey)
              .findFirst();
    }
    String name = key.toString();
    if (NUMBER.matcher(name).matches()) {
      return plain(Long.valueOf(name)).map(Object::toString);
    }
    String begin = offset + "-";
    return name.startsWith(begin) ? Optional.of(name.substring(begin.length())) : Optional.empty();
  }
}
