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
 * The objects that clients have tried to change, and where each was read after the last healing.
 * Failed changes count, too: a store may apply what it has refused. Used on the run's event loop.
 */
public final class ChangedObjects {
  public static final String DEQUEUE = "dequeue";

  /** Stands for all nodes: a queue can be emptied only once. */
  private static final String EVERYWHERE = "*";

  private final Map<Object, State> objects = new LinkedHashMap<>();

  /** The nodes that have answered a final read without a key, which shows all objects. */
  private final Set<String> allReadAt = new HashSet<>();

  private boolean isLoadOver;

  private static final class State {
    private final String kind;
    private long changes;

    /** The changes that were not refused. */
    private long mayHaveApplied;

    private List<String> readAt = List.of();

    State(String kind) {
      this.kind = kind;
    }
  }

  /** An object, and the {@linkplain #kind kind} of the operations that changed it. */
  public record Changed(Object key, String kind) {}

  /** Tells operations apart that need different reads, such as those of lists and of counters. */
  static String kind(String f, Map<String, Object> extra) {
    return ((f.equals("txn") ? "txn " : "") + extra.getOrDefault("object", "")).intern();
  }

  public void invoked(Op op) {
    if (!isLoadOver && OperationEffect.of(op.f(), op.value()).changes()) {
      for (Object key : OperationEffect.objects(op, false)) {
        State state = objects.computeIfAbsent(key, any -> new State(kind(op.f(), op.extra())));
        state.changes++;
        state.mayHaveApplied++;
      }
    }
  }

  public void failed(Op invocation) {
    if (!isLoadOver && OperationEffect.of(invocation.f(), invocation.value()).changes()) {
      OperationEffect.objects(invocation, false)
          .forEach(key -> Objects.requireNonNull(objects.get(key)).mayHaveApplied--);
    }
  }

  /** From now on reads count, and changes do not. */
  public void beginFinalReads() {
    isLoadOver = true;
  }

  /**
   * @param node that has answered; empty if that is unknown
   */
  public void succeeded(Op invocation, @Nullable Object result, String node) {
    if (!isLoadOver || !OperationEffect.of(invocation.f(), invocation.value()).reads()) {
      return;
    }
    for (Object key : OperationEffect.objects(invocation, true)) {
      State state = objects.get(key);
      if (key.equals(OperationEffect.ONLY_OBJECT)) {
        allReadAt.add(node);
      } else if (state != null && invocation.f().equals(DEQUEUE)) {
        // A queue is read when it is empty, which it must be after as many dequeues as changes.
        if (result == null || --state.changes < 0) {
          state.readAt = List.of(EVERYWHERE);
        }
      } else if (state != null && !state.readAt.contains(node)) {
        state.readAt = Stream.concat(state.readAt.stream(), Stream.of(node)).toList();
      }
    }
  }

  public Stream<Changed> all() {
    return select(any -> true);
  }

  /** The objects that no final read has shown, the oldest first. */
  public Stream<Changed> unread() {
    return select(this::isUnread);
  }

  /** The objects that no final read at this node has shown, the oldest first. */
  public Stream<Changed> unreadAt(String node) {
    return select(state -> isUnreadAt(node, state));
  }

  private boolean isUnread(State state) {
    return allReadAt.isEmpty() && state.readAt.isEmpty();
  }

  private boolean isUnreadAt(String node, State state) {
    return !allReadAt.contains(node)
        && !state.readAt.contains(node)
        && !state.readAt.contains(EVERYWHERE);
  }

  private Stream<Changed> select(Predicate<State> wanted) {
    return objects.entrySet().stream()
        .filter(object -> wanted.test(object.getValue()))
        .map(object -> new Changed(object.getKey(), object.getValue().kind));
  }

  /**
   * Leaves out objects whose changes were all refused, which would overstate what was tested.
   *
   * @param nodes those at which objects were to be read
   */
  public Coverage.ReadBack count(Collection<String> nodes) {
    Map<String, Long> byNode = new LinkedHashMap<>();
    nodes.forEach(node -> byNode.put(node, count(state -> !isUnreadAt(node, state))));
    return new Coverage.ReadBack(count(state -> true), count(state -> !isUnread(state)), byNode);
  }

  private long count(Predicate<State> wanted) {
    return objects.values().stream()
        .filter(state -> state.mayHaveApplied > 0 && wanted.test(state))
        .count();
  }
}
