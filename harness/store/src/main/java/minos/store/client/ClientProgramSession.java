package minos.store.client;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.history.Op;
import minos.process.ClientProgram;
import minos.store.request.ClientProgramProtocol;
import minos.time.Time;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.MissingNode;

/**
 * Sends requests to a running client program, which may answer them in any order. Runs on the event
 * loop.
 */
final class ClientProgramSession implements ClientProgram.Listener {
  private final int serverIndex;
  private final String node;
  private final Time time;
  private final ClientProgramPool pool;
  private final long startedAtNanos;
  private @Nullable ClientProgram program;
  private final Map<Long, Request> unanswered = new TreeMap<>();
  private Runnable onIdle = () -> {};
  private long lastRequestId;
  private boolean hasAnswered;
  private boolean ended;

  /** A request in flight. */
  private record Request(Op op, Consumer<ClientProgramProtocol.Result> done) {}

  /**
   * Creates a session that has no program yet.
   *
   * @param serverIndex the index of the server
   * @param node the name of the server
   */
  ClientProgramSession(int serverIndex, String node, Time time, ClientProgramPool pool) {
    this.serverIndex = serverIndex;
    this.node = node;
    this.time = time;
    this.pool = pool;
    this.startedAtNanos = time.nanos();
  }

  void attach(ClientProgram startedProgram) {
    program = startedProgram;
  }

  int serverIndex() {
    return serverIndex;
  }

  String node() {
    return node;
  }

  boolean hasEnded() {
    return ended;
  }

  /**
   * Whether the program is ready for another request. A program with an unanswered request is
   * reusable only while it is starting, which may take seconds.
   */
  boolean isReusable(long startupMaxNanos) {
    boolean isStarting = !hasAnswered && time.nanos() - startedAtNanos < startupMaxNanos;
    return !ended && (unanswered.isEmpty() || isStarting);
  }

  void send(Op op, Consumer<ClientProgramProtocol.Result> done) {
    lastRequestId++;
    unanswered.put(lastRequestId, new Request(op, done));
    if (program != null) {
      program.send(ClientProgramProtocol.encodeRequest(lastRequestId, op));
    }
  }

  /** Abandons all pending requests; late results are ignored. */
  void abandonRequests() {
    unanswered.replaceAll((id, request) -> new Request(request.op, result -> {}));
  }

  /** Runs a task as soon as all requests have results. */
  void whenIdle(Runnable task) {
    onIdle = task;
    notifyIfIdle();
  }

  private void notifyIfIdle() {
    if (unanswered.isEmpty()) {
      Runnable task = onIdle;
      onIdle = () -> {};
      task.run();
    }
  }

  @Override
  public void onLine(String line) {
    runOnEventLoop(() -> receive(line));
  }

  private void runOnEventLoop(Runnable task) {
    time.after(0, task);
  }

  private void receive(String line) {
    if (ended || line.isBlank()) {
      return;
    }
    try {
      ClientProgramProtocol.Result result = ClientProgramProtocol.parseResult(line);
      hasAnswered = true;
      pool.recordAnswer();
      if (result.id() < 1 || result.id() > lastRequestId) {
        throw new ClientProgramProtocol.Malformed(
            "answered the unknown request %d".formatted(result.id()));
      }
      completeRequest(result);
    } catch (ClientProgramProtocol.Malformed e) {
      pool.recordProtocolViolation(String.valueOf(e.getMessage()));
      onExit("wrote an invalid result"); // ends the session as if the program had exited
    }
  }

  private void completeRequest(ClientProgramProtocol.Result result)
      throws ClientProgramProtocol.Malformed {
    Request request = unanswered.get(result.id());
    if (request == null) {
      // This is a second answer: an error for the latest request, but ignored for older ones.
      if (result.id() == lastRequestId) {
        throw new ClientProgramProtocol.Malformed(
            "answered request %d twice".formatted(result.id()));
      }
      return;
    }
    result.requireValidFor(request.op);
    unanswered.remove(result.id());
    request.done.accept(result);
    notifyIfIdle();
  }

  @Override
  public void onLineTooLong(String reason) {
    runOnEventLoop(() -> pool.recordProtocolViolation(reason));
  }

  @Override
  public void onExit(String reason) {
    runOnEventLoop(() -> handleExit(reason));
  }

  private void handleExit(String reason) {
    if (ended) {
      return;
    }
    ended = true;
    if (!hasAnswered) {
      pool.recordFailedStart(reason);
    }
    Map<Long, Request> lost = new TreeMap<>(unanswered);
    unanswered.clear();
    lost.forEach((id, request) ->
        request.done.accept(
            new ClientProgramProtocol.Result(
                id, Op.Type.INFO, MissingNode.getInstance(), "client " + reason)));
    notifyIfIdle();
  }

  /** Ends the program. */
  void close() {
    ended = true;
    if (program != null) {
      program.close();
    }
  }
}
