package minos.process.message;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.local.LocalProgram;
import minos.process.ProcessTree;
import minos.process.ProgramOutput;
import minos.process.ProtocolViolations;
import minos.process.RunningProgram;
import minos.time.Time;

/**
 * A running program that exchanges all its messages through Minos, in a {@link MessageProtocol}.
 */
final class MessagingProgram implements RunningProgram, MessageTransport.MessageListener {
  private static final int MAX_QUOTE_LENGTH = 120;

  /**
   * The maximum number of bytes that may wait for delivery; when it is reached, the program has to
   * wait.
   */
  private static final int MAX_PENDING_BYTES = 16 << 20;

  /** Memory of a message in addition to its text. */
  private static final int MESSAGE_OVERHEAD_BYTES = 200;

  private final String node;
  private final MessagingLauncher launcher;
  private final ProtocolViolations violations;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
  private final Semaphore capacity = new Semaphore(MAX_PENDING_BYTES);
  private final FloodDetector floodDetector;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private final ProcessTree program;
  private final MessageTransport transport;

  /** Messages that wait until the program is ready. Used on the event loop only. */
  private final List<ObjectNode> queuedUntilReady = new ArrayList<>();

  /**
   * Starts the programs of a cluster.
   *
   * @param words the command as the user gave it
   * @param outputFiles files for their standard streams
   */
  record MessagingLauncher(
      MessageProtocol dialect,
      MessageNetwork post,
      Time time,
      List<String> words,
      ProgramOutput outputFiles)
      implements Launcher {
    @Override
    public RunningProgram launch(String node, ProtocolViolations violations) throws IOException {
      return new MessagingProgram(node, this, violations);
    }
  }

  private MessagingProgram(String node, MessagingLauncher launcher, ProtocolViolations violations)
      throws IOException {
    this.node = node;
    this.launcher = launcher;
    this.violations = violations;
    this.floodDetector = new FloodDetector(launcher.time()::nanos);
    boolean datagrams = launcher.dialect().transport() == MessageProtocol.TransportKind.DATAGRAMS;
    Optional<DatagramTransport> socket =
        datagrams ? Optional.of(new DatagramTransport(node, this)) : Optional.empty();
    OptionalInt port =
        socket.isPresent() ? OptionalInt.of(socket.get().port()) : OptionalInt.empty();
    try {
      List<String> command = launcher.dialect().command(launcher.words(), node, port);
      program =
          ProcessTree.start(LocalProgram.of(command), launcher.outputFiles(), node, datagrams);
    } catch (IOException e) {
      socket.ifPresent(DatagramTransport::close);
      throw e;
    }
    transport =
        socket
            .<MessageTransport>map(it -> it)
            .orElseGet(() -> new LineTransport(node, program.output(), program.input(), this));
    launcher.post().join(node, this::deliver);
    launcher.dialect().firstMessage(node).ifPresent(transport::send);
  }

  @Override
  public ProcessTree program() {
    return program;
  }

  @Override
  public CompletableFuture<Boolean> ready() {
    return ready;
  }

  @Override
  public String notReadyReason() {
    return launcher.dialect().notReadyReason();
  }

  @Override
  public void received(byte[] message) {
    if (hasEnded.get()) {
      return;
    }
    int cost = message.length + MESSAGE_OVERHEAD_BYTES;
    if (floodDetector.countAndDetectFlood(cost)) {
      failed("sent messages without pause, faster than Minos can deliver them");
      return;
    }
    capacity.acquireUninterruptibly(cost);
    try {
      if (JSON.readTree(message) instanceof ObjectNode object) {
        launcher
            .time()
            .after(
                0,
                () -> {
                  capacity.release(cost);
                  handleMessage(object);
                });
        return;
      }
    } catch (IOException e) {
      // Reported below, with the message.
    }
    capacity.release(cost);
    violated(
        "sent something that is not a JSON object%s: %s"
            .formatted(
                launcher.dialect().transport() == MessageProtocol.TransportKind.LINES
                    ? " (logs belong to standard error)"
                    : "",
                quoted(message)));
  }

  private void deliver(ObjectNode message) {
    if (ready.isDone() || launcher.dialect().reachesStartingProgram(message)) {
      transport.send(message);
    } else {
      queuedUntilReady.add(message);
    }
  }

  private void handleMessage(ObjectNode message) {
    switch (launcher.dialect().interpret(node, message)) {
      case MessageProtocol.Interpretation.Ready() -> {
        ready.complete(true);
        queuedUntilReady.forEach(transport::send);
        queuedUntilReady.clear();
      }
      case MessageProtocol.Interpretation.Reply(ObjectNode answer) -> transport.send(answer);
      case MessageProtocol.Interpretation.Invalid(String why) ->
          violated(why + ": " + quoted(bytes(message)));
      case MessageProtocol.Interpretation.Forward(List<String> targets) ->
          targets.forEach(target -> launcher.post().send(node, target, message));
    }
  }

  @Override
  public void idle() {
    floodDetector.reset();
  }

  @Override
  public void violated(String violation) {
    violations.add(violation);
  }

  @Override
  public void failed(String why) {
    if (hasEnded.compareAndSet(false, true)) {
      violations.add(why + ", and was killed for it");
      program.destroy();
    }
  }

  @Override
  public void releaseResources() {
    launcher.post().leave(node);
    transport.close();
    ready.complete(false);
    hasEnded.set(true);
    capacity.release(MAX_PENDING_BYTES); // Later messages are ignored.
  }

  static byte[] bytes(JsonNode message) {
    try {
      return JSON.writeValueAsBytes(message);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write a JSON tree", e);
    }
  }

  private static String quoted(byte[] message) {
    String text = new String(message, StandardCharsets.UTF_8).strip();
    return text.length() <= MAX_QUOTE_LENGTH ? text : text.substring(0, MAX_QUOTE_LENGTH) + " ...";
  }
}
