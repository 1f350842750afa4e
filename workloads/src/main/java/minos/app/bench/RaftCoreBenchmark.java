package minos.app.bench;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import minos.raft.Effect;
import minos.raft.Event;
import minos.raft.NodeId;
import minos.raft.Payload;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;
import minos.raft.Role;

/**
 * Measures the speed of the Raft protocol alone: three servers in one thread, without network or
 * disk.
 */
final class RaftCoreBenchmark {
  private static final int AT_ONCE = 1000;
  private static final Payload COMMAND = new Payload(new byte[256]);

  private record Due(NodeId server, Event event) {}

  private final Map<NodeId, RaftCore> cores = new LinkedHashMap<>();
  private final Deque<Due> due = new ArrayDeque<>();
  private long steps;
  private long requests;
  private long virtualNanos;

  RaftCoreBenchmark() {
    List<NodeId> ids = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
    for (int i = 0; i < ids.size(); i++) {
      RaftConfig config = RaftConfig.of(ids.get(i), ids, i);
      cores.put(
          ids.get(i),
          new RaftCore(config, RecoveredState.EMPTY, RaftRules.OF_THE_PAPER, virtualNanos));
    }
  }

  /** Returns the steps per second of all three servers together. */
  double run(Duration time, LongSupplier clock) {
    NodeId leader = elect();
    long begun = clock.getAsLong();
    long end = begun + time.toNanos();
    steps = 0;
    while (clock.getAsLong() < end) {
      for (int i = 0; i < AT_ONCE; i++) {
        due.add(new Due(leader, new Event.Proposed(++requests, COMMAND)));
        settle();
      }
    }
    return steps * 1e9 / (clock.getAsLong() - begun);
  }

  private NodeId elect() {
    while (true) {
      virtualNanos += Duration.ofMillis(10).toNanos();
      cores.keySet().forEach(server -> due.add(new Due(server, new Event.Tick(virtualNanos))));
      settle();
      for (Map.Entry<NodeId, RaftCore> core : cores.entrySet()) {
        if (core.getValue().status().role() == Role.LEADER) {
          return core.getKey();
        }
      }
    }
  }

  private void settle() {
    while (!due.isEmpty()) {
      Due next = due.removeFirst();
      RaftCore core = cores.get(next.server());
      if (core != null) {
        steps++;
        core.step(next.event(), effect -> carryOut(next.server(), effect));
      }
    }
  }

  /**
   * Queues the event that an effect causes; the end of a write goes to the front, so that a message
   * leaves after the write before it.
   */
  private void carryOut(NodeId from, Effect effect) {
    if (effect instanceof Effect.Send send) {
      due.addLast(new Due(send.to(), new Event.Received(from, send.message())));
    } else if (effect instanceof Effect.Write write) {
      due.addFirst(new Due(from, new Event.Persisted(write.number())));
    }
  }
}
