package minos.run.readback;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.history.Op;
import minos.run.Coverage;
import minos.run.OperationEffect;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the objects that clients tried to change, and where each was read after healing. Failed
 * changes count too, since a store may apply a change that it rejected. Used on the run's event
 * loop.
 */
public final class ChangedObjects {
  public static final String DEQUEUE = "dequeue";

  /** Marks a drained queue as read at all nodes, since it can be drained only once. */
  private static final String ALL_NODES = "*";

  private final Map<Object, State> objects = new LinkedHashMap<>();

  /** The nodes that answered a keyless final read, which covers all objects. */
  private final Set<String> fullyReadNodes = new HashSet<>();

  private boolean isLoadOver;

  private static final class State {
    private final String kind;

    /** The invoked changes; for a queue, minus the final dequeues that returned a value. */
    private long attemptedChanges;

    private long unrejectedChanges;

    private List<String> readAtNodes = List.of();

    State(String kind) {
      this.kind = kind;
    }
  }

  /** An object and its type, such as list or counter. */
  public record ChangedObject(Object key, String kind) {}

  /** The object type, such as list or counter, which determines how to read it. */
  static String kind(String f, Map<String, Object> extra) {
    String prefix = f.equals("txn") ? "txn " : "";
    return (prefix + extra.getOrDefault("object", "")).intern();
  }

  public void onInvocation(Op op) {
    if (!isLoadOver && OperationEffect.of(op.f(), op.value()).mayWrite()) {
      for (Object key : OperationEffect.accessedKeys(op, /* read= */ false)) {
        State state = objects.computeIfAbsent(key, any -> new State(kind(op.f(), op.extra())));
        state.attemptedChanges++;
        state.unrejectedChanges++;
      }
    }
  }

  public void onFailure(Op invocation) {
    if (!isLoadOver && OperationEffect.of(invocation.f(), invocation.value()).mayWrite()) {
      OperationEffect.accessedKeys(invocation, /* read= */ false)
          .forEach(key -> Objects.requireNonNull(objects.get(key)).unrejectedChanges--);
    }
  }

  /** From now on, tracks reads instead of changes. */
  public void beginFinalReads() {
    isLoadOver = true;
  }

  /**
   * Marks the objects of a successful final read as read.
   *
   * @param node the node that answered; empty if unknown
   */
  public void onSuccess(Op invocation, @Nullable Object result, String node) {
    if (!isLoadOver || !OperationEffect.of(invocation.f(), invocation.value()).reads()) {
      return;
    }
    for (Object key : OperationEffect.accessedKeys(invocation, /* read= */ true)) {
      State state = objects.get(key);
      if (key.equals(OperationEffect.NO_KEY)) {
        fullyReadNodes.add(node);
      } else if (state != null && invocation.f().equals(DEQUEUE)) {
        // A queue counts as read once it is empty, or has returned more than could have been
        // enqueued.
        boolean isQueueEmpty = result == null;
        if (!isQueueEmpty) {
          state.attemptedChanges--;
        }
        if (isQueueEmpty || state.attemptedChanges < 0) {
          state.readAtNodes = List.of(ALL_NODES);
        }
      } else if (state != null && !state.readAtNodes.contains(node)) {
        state.readAtNodes = Stream.concat(state.readAtNodes.stream(), Stream.of(node)).toList();
      }
    }
  }

  public Stream<ChangedObject> all() {
    return select(any -> true);
  }

  /** The objects that no final read has covered, the oldest first. */
  public Stream<ChangedObject> unread() {
    return select(this::isUnread);
  }

  /** The objects that no final read at this node has covered, the oldest first. */
  public Stream<ChangedObject> unreadAt(String node) {
    return select(state -> isUnreadAt(node, state));
  }

  private boolean isUnread(State state) {
    return fullyReadNodes.isEmpty() && state.readAtNodes.isEmpty();
  }

  private boolean isUnreadAt(String node, State state) {
    return !fullyReadNodes.contains(node)
        && !state.readAtNodes.contains(node)
        && !state.readAtNodes.contains(ALL_NODES);
  }

  private Stream<ChangedObject> select(Predicate<State> filter) {
    return objects.entrySet().stream()
        .filter(object -> filter.test(object.getValue()))
        .map(object -> new ChangedObject(object.getKey(), object.getValue().kind));
  }

  /**
   * Counts the changed and the read-back objects. Omits objects with only rejected changes, which
   * would inflate the coverage.
   *
   * @param nodes the nodes that were queried
   */
  public Coverage.ReadBack count(Collection<String> nodes) {
    Map<String, Long> byNode = new LinkedHashMap<>();
    nodes.forEach(node -> byNode.put(node, count(state -> !isUnreadAt(node, state))));
    long changedCount = count(state -> true);
    long readCount = count(state -> !isUnread(state));
    return new Coverage.ReadBack(changedCount, readCount, byNode);
  }

  private long count(Predicate<State> filter) {
    return objects.values().stream()
        .filter(state -> state.unrejectedChanges > 0 && filter.test(state))
        .count();
  }
}
