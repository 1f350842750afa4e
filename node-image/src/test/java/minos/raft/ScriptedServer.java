package minos.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A server of a {@link ScriptedCluster} with its disk and all its effects. */
final class ScriptedServer {
  private final RaftConfig config;
  private final RaftRules rules;
  private final BiConsumer<NodeId, Message> network;
  private final List<Effect> effects = new ArrayList<>();
  private final Deque<Effect> unflushed = new ArrayDeque<>();
  private final ScriptedSnapshots snapshots = new ScriptedSnapshots();
  private final Deque<Effect.Send> gated = new ArrayDeque<>();
  private final List<Entry> disk = new ArrayList<>();
  private TermAndVote ballot = TermAndVote.NONE;
  private boolean stalled;
  private boolean down;
  private RaftCore core;

  /**
   * @param network takes messages with their receivers
   */
  ScriptedServer(
      RaftConfig config, RaftRules rules, long now, BiConsumer<NodeId, Message> network) {
    this.config = config;
    this.rules = rules;
    this.network = network;
    this.core = new RaftCore(config, RecoveredState.EMPTY, rules, now);
  }

  RaftCore core() {
    return core;
  }

  long incarnation() {
    return config.incarnation();
  }

  boolean isUp() {
    return !down;
  }

  void step(Event event) {
    if (down) {
      return;
    }
    List<Effect> fresh = new ArrayList<>();
    core.step(event, fresh::add);
    effects.addAll(fresh);
    fresh.forEach(this::carryOut);
    release(0);
    if (!stalled) {
      flush();
    }
  }

  private void carryOut(Effect effect) {
    switch (effect) {
      case Effect.Send send -> gated.addLast(send);
      case Effect.Write write -> unflushed.addLast(write);
      case Effect.Compact compact -> unflushed.addLast(compact);
      case Effect.ResetLog reset -> unflushed.addLast(reset);
      case Effect.Apply apply -> snapshots.apply(apply.entry());
      case Effect.TakeSnapshot take -> snapshots.take(take.metadata());
      case Effect.StoreChunk store -> snapshots.store(store);
      case Effect.LoadSnapshot load -> snapshots.load();
      case Effect.SendChunk chunk ->
          snapshots.request(chunk).ifPresent(asked -> network.accept(chunk.to(), asked));
      case Effect.ServeRead read -> {}
      case Effect.Reject reject -> {}
      case Effect.Abandon abandon -> {}
      case Effect.Confirm confirm -> {}
      case Effect.Decline decline -> {}
      case Effect.MembershipChanged changed -> {}
      case Effect.NoSpace ignored -> {}
      case Effect.RoleChanged transition -> {}
    }
  }

  private void release(long write) {
    gated.stream()
        .filter(send -> send.afterWrite() <= write)
        .forEach(send -> network.accept(send.to(), send.message()));
    gated.removeIf(send -> send.afterWrite() <= write);
  }

  private void flush() {
    while (!unflushed.isEmpty()) {
      switch (unflushed.removeFirst()) {
        case Effect.Write write -> {
          write.termAndVote().ifPresent(next -> ballot = next);
          write.truncateFrom().ifPresent(from -> disk.removeIf(e -> e.index() >= from));
          disk.addAll(write.append());
          release(write.number());
          step(new Event.Persisted(write.number()));
        }
        case Effect.Compact compact -> disk.removeIf(e -> e.index() <= compact.upTo().index());
        case Effect.ResetLog reset -> disk.clear();
        default -> throw new IllegalStateException("no change of the log");
      }
    }
    snapshots.finished().ifPresent(this::step);
  }

  private RecoveredState durable() {
    Optional<SnapshotMetadata> mark = snapshots.mark();
    RecoveredState durable = new RecoveredState(ballot, mark, List.copyOf(disk), 0);
    if (durable.isLogSuperseded()) {
      disk.clear();
    }
    return new RecoveredState(ballot, mark, List.copyOf(disk), 0);
  }

  void stallDisk() {
    stalled = true;
  }

  void resumeDisk() {
    stalled = false;
    flush();
  }

  /** Simulates a power failure: writes that are not durable are lost. */
  void crash() {
    down = true;
    unflushed.clear();
    gated.clear();
    snapshots.crash();
  }

  void restart(long now) {
    down = false;
    stalled = false;
    snapshots.load();
    core = new RaftCore(config, durable(), rules, now);
    effects.clear();
  }

  /** Restarts with a log that has one entry for each of these terms. */
  void startFrom(long term, long[] termsOfEntries, long now) {
    ballot = new TermAndVote(term, Optional.empty());
    disk.clear();
    for (int i = 0; i < termsOfEntries.length; i++) {
      EntryId id = new EntryId(termsOfEntries[i], i + 1);
      disk.add(new Entry(id, Entry.Kind.COMMAND, new Payload(id.toString().getBytes(UTF_8))));
    }
    restart(now);
  }

  /** The terms of the entries on the disk. */
  List<Long> disk() {
    return disk.stream().map(Entry::term).toList();
  }

  /** The commands in the snapshot and the log. */
  List<String> state() {
    return snapshots.state();
  }

  /** The effects of this kind since the server started. */
  <T extends Effect> List<T> effects(Class<T> kind) {
    return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
