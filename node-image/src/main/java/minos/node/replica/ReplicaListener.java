package minos.node.replica;

import java.util.Optional;
import minos.kv.Reply;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Event;

/** Listens to the events inside a {@link Replica}, for event logs and metrics. Must not block. */
public interface ReplicaListener {

  /** Called before an event is passed to the core. */
  default void beforeEvent(Event event) {}

  /** Called when the core has handled the event, and its effects have been started. */
  default void afterEvent(Event event) {}

  /** Called before an effect of the core is carried out. */
  default void beforeEffect(Effect effect) {}

  /** Called when an entry is committed; it is applied as soon as possible. */
  default void committed(Entry entry) {}

  /**
   * Called when an entry was applied.
   *
   * @param reply the reply to the entry's command; empty if it has no command
   */
  default void applied(Entry entry, Optional<Reply> reply) {}

  /** Called when a client's session has expired. */
  default void sessionExpired(long session) {}

  /** Called when a snapshot of all entries up to this one is durable. */
  default void snapshotTaken(EntryId last) {}

  /** Called when a local or received snapshot could not be written. */
  default void snapshotFailed(EntryId last, String why) {}

  /** Called when a snapshot up to this entry has replaced the state. */
  default void snapshotInstalled(EntryId last) {}

  /** Called when the amount of free disk space has changed. */
  default void spaceChanged(DiskSpace space) {}
}
