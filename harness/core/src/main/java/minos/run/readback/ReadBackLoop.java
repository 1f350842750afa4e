package minos.run.readback;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.run.SideClient;
import minos.time.Time;

/**
 * Reads keys at nodes beside the history, each until a check accepts the answers or gives up. Used
 * on the run's event loop.
 */
public final class ReadBackLoop<K> implements AutoCloseable {
  private static final long RETRY_NANOS = 100_000_000;

  /** What to do after the answers for a key. */
  public enum Decision {
    ACCEPT,
    RETRY,
    RETRY_AFTER_OTHER_KEYS,
    GIVE_UP
  }

  private final Deque<K> left;
  private final int keys;
  private final Function<K, Invocation> request;
  private final BiFunction<K, Map<String, Completion>, Decision> check;
  private final Time time;

  /** Each reader has a client for each node. */
  private final List<Map<String, SideClient>> readers = new ArrayList<>();

  private int busy;
  private int accepted;

  /**
   * @param check gets a key with the answer of each node
   */
  public ReadBackLoop(
      List<K> keys,
      Function<K, Invocation> request,
      BiFunction<K, Map<String, Completion>, Decision> check,
      Time time) {
    this.left = new ArrayDeque<>(keys);
    this.keys = keys.size();
    this.request = request;
    this.check = check;
    this.time = time;
  }

  /** Starts a further reader, which asks all these nodes for one key at a time. */
  public void startReader(List<String> nodes, SideClient.Source source) {
    Map<String, SideClient> clients = new LinkedHashMap<>();
    nodes.forEach(node -> clients.put(node, source.open()));
    readers.add(clients);
    busy++;
    readNext(clients);
  }

  private void readNext(Map<String, SideClient> clients) {
    if (left.isEmpty() || clients.isEmpty()) {
      busy--;
      return;
    }
    K key = left.remove();
    Map<String, Completion> answers = new TreeMap<>();
    clients.forEach((node, client) ->
        client.send(
            request.apply(key),
            node,
            answer -> {
              answers.put(node, answer);
              if (answers.size() == clients.size()) {
                proceed(clients, key, check.apply(key, answers));
              }
            }));
  }

  private void proceed(Map<String, SideClient> clients, K key, Decision decision) {
    switch (decision) {
      case ACCEPT -> accepted++;
      case RETRY -> left.addFirst(key);
      case RETRY_AFTER_OTHER_KEYS -> left.addLast(key);
      case GIVE_UP -> left.clear();
    }
    if (decision == Decision.ACCEPT || decision == Decision.GIVE_UP) {
      readNext(clients);
    } else {
      time.after(RETRY_NANOS, () -> readNext(clients));
    }
  }

  /** Goes on without a node, which must have no open read. */
  void drop(String node) {
    readers.forEach(clients -> Objects.requireNonNull(clients.remove(node)).close());
  }

  List<String> nodes() {
    return readers.stream().flatMap(clients -> clients.keySet().stream()).distinct().toList();
  }

  public boolean isDone() {
    return busy == 0;
  }

  public boolean hasAcceptedAll() {
    return accepted == keys;
  }

  @Override
  public void close() {
    readers.forEach(clients -> clients.values().forEach(SideClient::close));
  }
}
