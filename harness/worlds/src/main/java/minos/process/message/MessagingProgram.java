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
  private static final int QUOTED_MAX = 120;

  /**
   * The maximum number of bytes that may wait for delivery; when it is reached, the program has to
   * wait.
   */
  private static final int UNHEARD_BYTES_MAX = 16 << 20;

  /** Memory of a message in addition to its text. */
  private static final int MESSAGE_BYTES = 200;

  private final String node;
  private final MessagingLauncher setting;
  private final ProtocolViolations violations;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
  private final Semaphore room = new Semaphore(UNHEARD_BYTES_MAX);
  private final FloodDetector torrent;
  private final AtomicBoolean over = new AtomicBoolean();
  private final ProcessTree program;
  private final MessageTransport carrier;

  /** Messages that wait until the program is ready. Used on the event loop only. */
  private final List<ObjectNode> early = new ArrayList<>();

  /**
   * Starts the programs of a cluster.
   *
   * @param words of the command, as the user gave them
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

  private MessagingProgram(String node, MessagingLauncher setting, ProtocolViolations violations)
      throws IOException {
    this.node = node;
    this.setting = setting;
    this.violations = violations;
    this.torrent = new FloodDetector(setting.time()::nanos);
    boolean datagrams = setting.dialect().transport() == MessageProtocol.TransportKind.DATAGRAMS;
    Optional<DatagramTransport> socket =
        datagrams ? Optional.of(new DatagramTransport(node, this)) : Optional.empty();
    OptionalInt port =
        socket.isPresent() ? OptionalInt.of(socket.get().port()) : OptionalInt.empty();
    try {
      List<String> command = setting.dialect().command(setting.words(), node, port);
      program = ProcessTree.start(LocalProgram.of(command), setting.outputFiles(), node, datagrams);
    } catch (IOException e) {
      socket.ifPresent(DatagramTransport::close);
      throw e;
    }
    carrier =
        socket
            .<MessageTransport>map(it -> it)
            .orElseGet(() -> new LineTransport(node, program.output(), program.input(), this));
    setting.post().join(node, this::deliver);
    setting.dialect().firstMessage(node).ifPresent(carrier::send);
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
  public String waitsFor() {
    return setting.dialect().notReadyReason();
  }

  @Override
  public void received(byte[] message) {
    if (over.get()) {
      return;
    }
    int cost = message.length + MESSAGE_BYTES;
    if (torrent.isFlooding(cost)) {
      failed("sent messages without pause, faster than Minos can deliver them");
      return;
    }
    room.acquireUninterruptibly(cost);
    try {
      if (JSON.readTree(message) instanceof ObjectNode object) {
        setting
            .time()
            .after(
                0,
                () -> {
                  room.release(cost);
                  hear(object);
                });
        return;
      }
    } catch (IOException e) {
      // Reported below, with the message.
    }
    room.release(cost);
    violated(
        "sent something that is not a JSON object%s: %s"
            .formatted(
                setting.dialect().transport() == MessageProtocol.TransportKind.LINES
                    ? " (logs belong to standard error)"
                    : "",
                quoted(message)));
  }

  private void deliver(ObjectNode message) {
    if (ready.isDone() || setting.dialect().reachesStartingProgram(message)) {
      carrier.send(message);
    } else {
      early.add(message);
    }
  }

  private void hear(ObjectNode message) {
    switch (setting.dialect().interpret(node, message)) {
      case MessageProtocol.Interpretation.Ready() -> {
        ready.complete(true);
        early.forEach(carrier::send);
        early.clear();
      }
      case MessageProtocol.Interpretation.Reply(ObjectNode answer) -> carrier.send(answer);
      case MessageProtocol.Interpretation.Invalid(String why) ->
          violated(why + ": " + quoted(bytes(message)));
      case MessageProtocol.Interpretation.Forward(List<String> targets) ->
          targets.forEach(target -> setting.post().send(node, target, message));
    }
  }

  @Override
  public void idle() {
    torrent.reset();
  }

  @Override
  public void violated(String what) {
    violations.add(what);
  }

  @Override
  public void failed(String why) {
    if (over.compareAndSet(false, true)) {
      violations.add(why + ", and was killed for it");
      program.destroy();
    }
  }

  @Override
  public void end() {
    setting.post().leave(node);
    carrier.close();
    ready.complete(false);
    over.set(true);
    room.release(UNHEARD_BYTES_MAX); // Later messages are ignored.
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
    return text.length() <= QUOTED_MAX ? text : text.substring(0, QUOTED_MAX) + " ...";
  }
}
