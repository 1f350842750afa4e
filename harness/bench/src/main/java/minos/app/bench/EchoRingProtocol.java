package minos.app.bench;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.Client;
import minos.json.JsonTrees;
import minos.process.message.MessageNetwork;
import minos.process.message.MessageProtocol;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A protocol for echo programs such as {@code cat}: Minos forwards each program's output to the
 * next program in a ring. Messages from outside the ring go back to their sender.
 */
final class EchoRingProtocol implements MessageProtocol {
  private static final String READY = "ready";
  private static final String OUTSIDE_SENDER = "guest";

  private final List<String> nodes;
  private @Nullable MessageNetwork messageNetwork;

  EchoRingProtocol(List<String> nodes) {
    this.nodes = nodes;
  }

  @Override
  public void beforeStart(MessageNetwork network) {
    messageNetwork = network;
  }

  MessageNetwork messageNetwork() {
    return Objects.requireNonNull(messageNetwork, "the cluster has not started");
  }

  /**
   * Sends one message from outside the ring to the first program, and runs the callback when its
   * echo arrives.
   */
  void ping(Runnable onEcho) {
    messageNetwork().register(OUTSIDE_SENDER, message -> onEcho.run());
    messageNetwork()
        .send(OUTSIDE_SENDER, nodes.getFirst(), JsonTrees.newObject().put(OUTSIDE_SENDER, true));
  }

  /** Injects messages of a realistic size, which then circulate in the ring. */
  void injectMessages(int count) {
    for (int number = 0; number < count; number++) {
      String node = nodes.get(number % nodes.size());
      ObjectNode message =
          JsonTrees.newObject().put("type", "append").put("term", 7).put("index", number);
      messageNetwork()
          .send(nextInRing(node), node, message.put("entry", "put register 3 to " + number));
    }
  }

  private String nextInRing(String node) {
    return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
  }

  @Override
  public TransportKind transport() {
    return TransportKind.LINES;
  }

  @Override
  public List<String> command(List<String> userCommand, String node, OptionalInt port) {
    return userCommand;
  }

  @Override
  public Optional<ObjectNode> firstMessage(String node) {
    return Optional.of(JsonTrees.newObject().put(READY, true));
  }

  @Override
  public String notReadyReason() {
    return "it does not echo its input";
  }

  @Override
  public Interpretation interpret(String node, ObjectNode message) {
    if (message.has(READY)) {
      return new Interpretation.Ready();
    }
    return new Interpretation.Forward(
        List.of(message.has(OUTSIDE_SENDER) ? OUTSIDE_SENDER : nextInRing(node)));
  }

  @Override
  public Client openClient(int process, MessageNetwork network) {
    throw new UnsupportedOperationException("the ring of programs has no clients");
  }

  @Override
  public List<String> primaries() {
    return List.of();
  }
}
