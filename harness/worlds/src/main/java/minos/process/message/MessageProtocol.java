package minos.process.message;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.Client;
import tools.jackson.databind.node.ObjectNode;

/**
 * Interprets a program's messages according to a protocol, such as Maelstrom's. There is one
 * instance per cluster. All methods except {@link #command} and {@link #transport} run on the event
 * loop.
 */
public interface MessageProtocol {
  /** Whether messages travel as lines on stdin and stdout, or as UDP datagrams. */
  enum TransportKind {
    LINES,
    DATAGRAMS
  }

  /** What Minos must do with a message that a node has sent. */
  sealed interface Interpretation {
    /**
     * Forwards the message to zero or more nodes or clients, named as in the {@link
     * MessageNetwork}.
     */
    record Forward(List<String> targets) implements Interpretation {}

    /** The message reports that the program is ready. */
    record Ready() implements Interpretation {}

    /** Replies to the message at once, because it was sent to Minos itself. */
    record Reply(ObjectNode answer) implements Interpretation {}

    /** The message violates the protocol, for the given reason. */
    record Invalid(String why) implements Interpretation {}
  }

  TransportKind transport();

  /**
   * Called before the first program starts; services that Minos provides to programs can join the
   * network here.
   */
  default void beforeStart(MessageNetwork network) {}

  /**
   * The complete command of a node's program.
   *
   * @param userCommand the command as the user gave it
   * @param port the port on which Minos receives the program's datagrams; empty if it sends none
   */
  List<String> command(List<String> userCommand, String node, OptionalInt port);

  /** What Minos sends to a program that has just started; empty if the program sends first. */
  Optional<ObjectNode> firstMessage(String node);

  /**
   * Whether a message may be delivered before the program is ready. If not, it is queued until
   * then, when the program knows its own id.
   */
  default boolean canDeliverBeforeReady(ObjectNode message) {
    return true;
  }

  /** The error for a program that never becomes ready, such as {@code it never sent hello}. */
  String notReadyReason();

  Interpretation interpret(String node, ObjectNode message);

  /** Opens a client, which joins the network under its own name. */
  Client openClient(int process, MessageNetwork network);

  /** The protocol mistakes that were tolerated, one line each. Called at the end of a run. */
  default List<String> remarks() {
    return List.of();
  }

  /** Nodes that claim to be leader, the newest first; empty if unknown. */
  List<String> primaries();
}
