package minos.app.bench;

import java.util.BitSet;
import java.util.Collection;
import java.util.Set;
import java.util.function.Consumer;
import minos.cluster.Traced;

/** Counts the messages that nodes receive, as a lower bound of their protocol steps. */
final class ReceivedMessageCounter implements Consumer<Traced> {
  private final Set<String> nodes;

  /** The messages that were sent to a node, each by its unique number. */
  private final BitSet toNodes = new BitSet();

  private long count;

  ReceivedMessageCounter(Collection<String> nodes) {
    this.nodes = Set.copyOf(nodes);
  }

  @Override
  public void accept(Traced event) {
    switch (event) {
      case Traced.Sent sent -> toNodes.set((int) sent.message(), nodes.contains(sent.to()));
      case Traced.Received received -> count += toNodes.get((int) received.message()) ? 1 : 0;
      case Traced.Dropped dropped -> {}
      case Traced.Noted noted -> {}
    }
  }

  long count() {
    return count;
  }
}
