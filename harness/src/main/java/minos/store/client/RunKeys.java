package minos.store.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.local.UniqueNumber;
import minos.store.description.StoreDescription;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the data of a run apart from all other data of an attached store. Built-in clients put a
 * prefix before their keys and tables; for other clients, whose stores may know only numbers, each
 * key is raised by a large number. The history has the plain keys.
 */
public final class RunKeys {
  /** Keeps keys below 2^53, so that JavaScript reads them exactly. */
  private static final long KEYS_PER_RUN = 10_000_000;

  private static final Set<String> HAVE_KEYS_IN_VALUE = Set.of("txn", "send", "poll");

  private final String prefix;
  private final long offset;

  /** A removal for each register that may have been written. */
  private final Map<Long, Op> registers = new ConcurrentSkipListMap<>();

  private volatile boolean hasOtherObjects;

  public RunKeys(StoreDescription store) {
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

  /** The operation as the store gets it; one without a key, as those of a bank, gets the first. */
  public Op sent(Op op) {
    if (offset == 0) {
      return op;
    }
    Op sent =
        new Op(
            op.index(),
            op.time(),
            op.process(),
            op.type(),
            op.f(),
            op.key() == null && !HAVE_KEYS_IN_VALUE.contains(op.f())
                ? (Object) offset
                : shifted(op.key(), offset),
            shiftedIn(op, op.value(), offset),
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
    return offset == 0
        ? completion
        : new Client.Completion(
            completion.type(), shiftedIn(op, completion.value(), -offset), completion.extra());
  }

  private void remember(Op sent) {
    if (StoreOperations.object(sent).equals("register") && sent.key() instanceof Long key) {
      registers.computeIfAbsent(
          key, any -> new Op(0, 0, 0, Op.Type.INVOKE, "delete", key, null, Map.of()));
    } else {
      hasOtherObjects = true;
    }
  }

  /** Transactions and logs have their keys in the value, in requests and in results. */
  private static @Nullable Object shiftedIn(Op op, @Nullable Object value, long by) {
    if (!StoreOperations.OBJECTS.contains(StoreOperations.object(op))) {
      return value;
    }
    if (op.f().equals("txn") && value instanceof List<?> steps) {
      return steps.stream().map(step -> shiftedAt(step, 1, by)).toList();
    }
    if (op.f().equals("poll") && value instanceof Map<?, ?> logs) {
      Map<String, @Nullable Object> renamed = new TreeMap<>();
      logs.forEach((log, messages) -> renamed.put(String.valueOf(shifted(log, by)), messages));
      return renamed;
    }
    return op.f().equals("send") ? shiftedAt(value, 0, by) : value;
  }

  private static @Nullable Object shiftedAt(@Nullable Object list, int place, long by) {
    if (!(list instanceof List<?> elements) || elements.size() <= place) {
      return list;
    }
    List<@Nullable Object> copy = new ArrayList<>(elements);
    copy.set(place, shifted(copy.get(place), by));
    return copy;
  }

  private static @Nullable Object shifted(@Nullable Object key, long by) {
    if (key instanceof Number number) {
      return number.longValue() + by;
    }
    if (key instanceof String name) {
      return name.matches("\\d{1,17}")
          ? String.valueOf(Long.parseLong(name) + by)
          : Math.abs(by) + "-" + name;
    }
    return key;
  }
}
