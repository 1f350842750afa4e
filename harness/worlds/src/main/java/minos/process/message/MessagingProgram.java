package minos.process.message;

import static minos.json.JsonTrees.JSON;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import minos.local.LocalProgram;
import minos.process.ProcessTree;
import minos.process.ProgramOutput;
import minos.process.ProtocolViolations;
import minos.process.RunningProgram;
import minos.process.message.MessageProtocol.Interpretation;
import minos.time.Time;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A running program that exchanges all its messages through Minos, in a {@link MessageProtocol}.
 */
final class MessagingProgram implements RunningProgram, MessageTransport.MessageListener {
  private static final int MAX_EXCERPT_LENGTH = 120;

  /** The limit on undelivered bytes. At the limit, Minos stops reading from the program. */
  private static final int MAX_PENDING_BYTES = 16 << 20;

  /** The per-message memory overhead. */
  private static final int MESSAGE_OVERHEAD_BYTES = 200;

  private final String node;
  private final MessageProtocol protocol;
  private final MessageNetwork network;
  private final Time time;
  private final ProtocolViolations violations;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
  private final Semaphore freeBytes = new Semaphore(MAX_PENDING_BYTES);
  private final FloodDetector floodDetector;
  private final AtomicBoolean hasEnded = new AtomicBoolean();
  private final ProcessTree processTree;
  private final MessageTransport transport;

  /** Messages that wait until the program is ready. Used on the event loop only. */
  private final List<ObjectNode> queuedUntilReady = new ArrayList<>();

  /**
   * Starts the program.
   *
   * @param userCommand the command as the user gave it
   */
  MessagingProgram(
      String node,
      MessageProtocol protocol,
      MessageNetwork network,
      Time time,
      List<String> userCommand,
      ProgramOutput outputFiles,
      ProtocolViolations violations)
      throws IOException {
    this.node = node;
    this.protocol = protocol;
    this.network = network;
    this.time = time;
    this.violations = violations;
    this.floodDetector = new FloodDetector(time::nanos);
    boolean usesDatagrams = protocol.transport() == MessageProtocol.TransportKind.DATAGRAMS;
    Optional<DatagramTransport> socket =
        usesDatagrams ? Optional.of(new DatagramTransport(node, this)) : Optional.empty();
    OptionalInt port =
        socket.isPresent() ? OptionalInt.of(socket.get().port()) : OptionalInt.empty();
    try {
      List<String> command = protocol.command(userCommand, node, port);
      processTree =
          ProcessTree.start(
              LocalProgram.of(command), outputFiles, node, /* logsStdout= */ usesDatagrams);
    } catch (IOException e) {
      socket.ifPresent(DatagramTransport::close);
      throw e;
    }
    transport =
        socket.isPresent()
            ? socket.get()
            : new LineTransport(node, processTree.stdout(), processTree.stdin(), this);
    network.register(node, this::deliver);
    protocol.firstMessage(node).ifPresent(transport::send);
  }

  @Override
  public ProcessTree processTree() {
    return processTree;
  }

  @Override
  public CompletableFuture<Boolean> ready() {
    return ready;
  }

  @Override
  public String notReadyReason() {
    return protocol.notReadyReason();
  }

  @Override
  public void onMessage(byte[] message) {
    if (hasEnded.get()) {
      return;
    }
    int costBytes = message.length + MESSAGE_OVERHEAD_BYTES;
    if (floodDetector.countAndDetectFlood(costBytes)) {
      onFatalError("sent messages without pause, faster than Minos can deliver them");
      return;
    }
    freeBytes.acquireUninterruptibly(costBytes);
    try {
      if (JSON.readTree(message) instanceof ObjectNode object) {
        time.after(
            /* delayNanos= */ 0,
            () -> {
              freeBytes.release(costBytes);
              handleMessage(object);
            });
        return;
      }
    } catch (JacksonException e) {
      // Not JSON: reported below as a violation.
    }
    freeBytes.release(costBytes);
    boolean usesStdout = protocol.transport() == MessageProtocol.TransportKind.LINES;
    String hint = usesStdout ? " (write logs to standard error)" : "";
    onViolation("sent something that is not a JSON object%s: %s".formatted(hint, excerpt(message)));
  }

  private void deliver(ObjectNode message) {
    if (ready.isDone() || protocol.canDeliverBeforeReady(message)) {
      transport.send(message);
    } else {
      queuedUntilReady.add(message);
    }
  }

  private void handleMessage(ObjectNode message) {
    switch (protocol.interpret(node, message)) {
      case Interpretation.Ready() -> {
        ready.complete(true);
        queuedUntilReady.forEach(transport::send);
        queuedUntilReady.clear();
      }
      case Interpretation.Reply(ObjectNode answer) -> transport.send(answer);
      case Interpretation.Invalid(String why) ->
          onViolation(why + ": " + excerpt(toJsonBytes(message)));
      case Interpretation.Forward(List<String> targets) ->
          targets.forEach(target -> network.send(node, target, message));
    }
  }

  @Override
  public void onIdle() {
    floodDetector.endBurst();
  }

  @Override
  public void onViolation(String violation) {
    violations.add(violation);
  }

  @Override
  public void onFatalError(String why) {
    if (hasEnded.compareAndSet(false, true)) {
      violations.add(why + ", and was killed for it");
      processTree.destroy();
    }
  }

  @Override
  public void releaseResources() {
    network.unregister(node);
    transport.close();
    ready.complete(false);
    hasEnded.set(true);
    freeBytes.release(MAX_PENDING_BYTES); // Wakes a reader that is blocked in onMessage.
  }

  static byte[] toJsonBytes(JsonNode message) {
    return JSON.writeValueAsBytes(message);
  }

  private static String excerpt(byte[] message) {
    String text = new String(message, StandardCharsets.UTF_8).strip();
    return text.length() <= MAX_EXCERPT_LENGTH
        ? text
        : text.substring(0, MAX_EXCERPT_LENGTH) + " ...";
  }

  /**
   * Detects a program that sends messages in an endless loop. Even under load, a healthy store goes
   * quiet whenever all its clients are waiting; the caller then calls {@link #endBurst}. Not
   * thread-safe.
   */
  static final class FloodDetector {
    private static final long MAX_BURST_NANOS = 3_000_000_000L;

    /**
     * A flood must also exceed this size, so that a stalled machine is not mistaken for a flood.
     */
    private static final long MAX_BURST_BYTES = 4 << 20;

    private final LongSupplier nanoClock;
    private long burstStartNanos;
    private long burstBytes;

    FloodDetector(LongSupplier nanoClock) {
      this.nanoClock = nanoClock;
    }

    /** Counts received bytes, and returns whether the program sends more than Minos can handle. */
    boolean countAndDetectFlood(int newBytes) {
      if (burstBytes == 0) {
        burstStartNanos = nanoClock.getAsLong();
      }
      burstBytes += newBytes;
      return burstBytes > MAX_BURST_BYTES
          && nanoClock.getAsLong() - burstStartNanos > MAX_BURST_NANOS;
    }

    void endBurst() {
      burstBytes = 0;
    }
  }
}
