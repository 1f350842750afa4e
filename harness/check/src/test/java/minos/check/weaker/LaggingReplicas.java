package minos.check.weaker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import minos.history.History;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a store like ZooKeeper: updates take effect in one order, and each client reads from a
 * replica that has applied at least its own updates. Some updates time out.
 */
final class LaggingReplicas {
  private static final int CLIENTS = 10;
  private static final int KEYS = 5;

  private final SplittableRandom random;
  private final List<Op> ops = new ArrayList<>();

  /** The state after each update, and for each client the last one that its replica has. */
  private final List<Map<Object, Object>> states = new ArrayList<>(List.of(Map.of()));

  private final int[] applied = new int[CLIENTS];
  private final int[] process = IntStream.range(0, CLIENTS).toArray();
  private final Map<Integer, Op> invoked = new HashMap<>();
  private final Map<Integer, Op> answered = new HashMap<>();

  private LaggingReplicas(SplittableRandom random) {
    this.random = random;
  }

  /**
   * @param values how many different ones are written
   */
  static History history(SplittableRandom random, int operations, int values) {
    LaggingReplicas store = new LaggingReplicas(random);
    while (store.ops.size() < 2 * operations) {
      store.step(random.nextInt(CLIENTS), values);
    }
    return new History(store.ops);
  }

  private void step(int client, int values) {
    Op answer = answered.remove(client);
    Op asked = invoked.remove(client);
    if (answer != null) {
      boolean timesOut = !answer.f().equals("read") && random.nextInt(50) == 0;
      ops.add(op(answer, timesOut ? Op.Type.INFO : answer.type(), answer.value()));
      process[client] += timesOut ? CLIENTS : 0;
    } else if (asked != null) {
      answered.put(client, perform(client, asked));
    } else {
      long key = random.nextInt(KEYS);
      long fresh = random.nextInt(values);
      String f = List.of("read", "read", "write", "cas").get(random.nextInt(4));
      Object value =
          f.equals("read")
              ? null
              : f.equals("write") ? fresh : Arrays.asList(states.getLast().get(key), fresh);
      ops.add(
          new Op(ops.size(), ops.size(), process[client], Op.Type.INVOKE, f, key, value, Map.of()));
      invoked.put(client, ops.getLast());
    }
  }

  private Op perform(int client, Op asked) {
    Object key = Objects.requireNonNull(asked.key());
    if (asked.f().equals("read")) {
      applied[client] = random.nextInt(applied[client], states.size());
      return op(asked, Op.Type.OK, states.get(applied[client]).get(key));
    }
    if (asked.value() instanceof List<?> cas
        && !Objects.equals(cas.getFirst(), states.getLast().get(key))) {
      return op(asked, Op.Type.FAIL, cas);
    }
    Map<Object, Object> state = new HashMap<>(states.getLast());
    state.put(
        key,
        Objects.requireNonNull(
            asked.value() instanceof List<?> cas ? cas.getLast() : asked.value()));
    applied[client] = states.size();
    states.add(state);
    return op(asked, Op.Type.OK, asked.value());
  }

  private Op op(Op like, Op.Type type, @Nullable Object value) {
    return new Op(
        ops.size(), ops.size(), like.process(), type, like.f(), like.key(), value, Map.of());
  }
}
