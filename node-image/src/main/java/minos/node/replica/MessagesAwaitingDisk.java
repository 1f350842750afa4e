package minos.node.replica;

import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import minos.raft.Effect;
import minos.raft.Message;
import minos.raft.NodeId;

/** The messages that may be sent only after a write is durable. */
final class MessagesAwaitingDisk {
  /** Beyond this many held messages, new ones are dropped; Raft tolerates message loss. */
  private static final int MAX_HELD = 4096;

  private final BiConsumer<NodeId, Message> network;
  private final ArrayDeque<Effect.Send> held = new ArrayDeque<>();
  private long lastDurableWrite;

  MessagesAwaitingDisk(BiConsumer<NodeId, Message> network) {
    this.network = network;
  }

  void sendOrHold(Effect.Send send) {
    if (send.afterWrite() <= lastDurableWrite) {
      network.accept(send.to(), send.message());
    } else if (held.size() < MAX_HELD) {
      held.add(send);
    }
  }

  /**
   * Marks all writes up to this number durable, and sends the messages that waited for them.
   *
   * @return whether the number is higher than before
   */
  boolean releaseUpTo(long writeNumber) {
    if (writeNumber <= lastDurableWrite) {
      return false;
    }
    lastDurableWrite = writeNumber;
    held.removeIf(send -> {
      boolean isDurable = send.afterWrite() <= lastDurableWrite;
      if (isDurable) {
        network.accept(send.to(), send.message());
      }
      return isDurable;
    });
    return true;
  }
}
