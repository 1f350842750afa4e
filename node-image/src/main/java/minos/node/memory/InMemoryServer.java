package minos.node.memory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.Event;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;

/**
 * A Raft server that keeps its log, term and vote in memory, so it must never be restarted. It
 * takes no snapshots, and its members never change.
 */
public final class InMemoryServer {
  private final RaftCore core;
  private final Callbacks callbacks;
  private final Deque<Event> events = new ArrayDeque<>();
  private final List<Effect.ServeRead> pendingReads = new ArrayList<>();
  private boolean stepping;
  private long lastApplied;

  /**
   * Carries out the server's effects, in order. A callback may pass new events to the server, which
   * queues them.
   */
  public interface Callbacks {
    void send(NodeId to, Message message);

    /**
     * Applies a committed entry.
     *
     * @param request the local request that proposed it; empty if it was proposed elsewhere or in
     *     an earlier term
     */
    void apply(Entry entry, OptionalLong request);

    /** Answers a read; called once its read index has been applied. */
    void serveRead(long request);

    /** Rejects a request that had no effect, because this server does not lead. */
    void reject(long request);

    /** Reports that a request's outcome is unknown, because this leader was deposed. */
    void abandon(long request);
  }

  public InMemoryServer(RaftConfig config, RaftRules rules, long nowNanos, Callbacks callbacks) {
    this.core = new RaftCore(config, RecoveredState.EMPTY, rules, nowNanos);
    this.callbacks = callbacks;
  }

  public long nextDeadlineNanos() {
    return core.nextDeadlineNanos();
  }

  public RaftCore.Status status() {
    return core.status();
  }

  /** Handles an event. Effects may cause further events, which wait until this one is done. */
  public void step(Event event) {
    events.addLast(event);
    if (stepping) {
      return;
    }
    stepping = true;
    while (!events.isEmpty()) {
      core.step(events.removeFirst(), this::applyEffect);
    }
    stepping = false;
  }

  private void applyEffect(Effect effect) {
    switch (effect) {
      case Effect.Send send -> callbacks.send(send.to(), send.message());
      case Effect.Write write -> step(new Event.Persisted(write.number()));
      case Effect.Apply(Entry entry, OptionalLong request) -> {
        callbacks.apply(entry, request);
        lastApplied = entry.index();
        serveReads();
      }
      case Effect.ServeRead read -> {
        pendingReads.add(read);
        serveReads();
      }
      case Effect.Reject reject -> callbacks.reject(reject.request());
      case Effect.Abandon abandon -> callbacks.abandon(abandon.request());
      case Effect.NoSpace noSpace -> callbacks.reject(noSpace.request());
      case Effect.RoleChanged change -> {}
      case Effect.MembershipChanged change -> {}
      case Effect.Confirm confirm -> throw unsupported(confirm);
      case Effect.Decline decline -> throw unsupported(decline);
      case Effect.TakeSnapshot take -> throw unsupported(take);
      case Effect.LoadSnapshot load -> throw unsupported(load);
      case Effect.SendChunk chunk -> throw unsupported(chunk);
      case Effect.StoreChunk chunk -> throw unsupported(chunk);
      case Effect.Compact compact -> throw unsupported(compact);
      case Effect.ResetLog reset -> throw unsupported(reset);
    }
  }

  private static IllegalStateException unsupported(Effect effect) {
    return new IllegalStateException(
        "an in-memory server supports no snapshots, membership changes or leadership transfers: "
            + effect);
  }

  private void serveReads() {
    List<Effect.ServeRead> readyReads =
        pendingReads.stream().filter(read -> read.readIndex() <= lastApplied).toList();
    pendingReads.removeAll(readyReads);
    readyReads.forEach(read -> callbacks.serveRead(read.request()));
  }
}
