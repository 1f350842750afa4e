package minos.store.client;

import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.history.Op;
import minos.process.ClientProgram;
import minos.store.request.ClientProgramProtocol;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a running client program, which may answer them in any order. Runs on the event
 * loop.
 */
final class ClientProgramSession implements ClientProgram.Listener {
  private final int server;
  private final String node;
  private final Time time;
  private final ClientProgramPool pool;
  private final long startedAt;
  private @Nullable ClientProgram program;
  private final Map<Long, Request> unanswered = new TreeMap<>();
  private Runnable onIdle = () -> {};
  private long lastId;
  private boolean answered;
  private boolean ended;

  /** A request without a result. */
  private record Request(Op op, Consumer<ClientProgramProtocol.Result> done) {}

  /**
   * @param server index of the server
   * @param node name of the server
   */
  ClientProgramSession(int server, String node, Time time, ClientProgramPool pool) {
    this.server = server;
    this.node = node;
    this.time = time;
    this.pool = pool;
    this.startedAt = time.nanos();
  }

  void runs(ClientProgram life) {
    program = life;
  }

  int server() {
    return server;
  }

  String node() {
    return node;
  }

  boolean hasEnded() {
    return ended;
  }

  /**
   * Whether the program is ready for another request. With a result outstanding, only while it is
   * starting, which may take seconds.
   */
  boolean isReusable(long startNanosMax) {
    boolean isStarting = !answered && time.nanos() - startedAt < startNanosMax;
    return !ended && (unanswered.isEmpty() || isStarting);
  }

  void request(Op op, Consumer<ClientProgramProtocol.Result> done) {
    lastId++;
    unanswered.put(lastId, new Request(op, done));
    if (program != null) {
      program.send(ClientProgramProtocol.request(lastId, op));
    }
  }

  /** Gives up all requests; their results are ignored if they still arrive. */
  void forget() {
    unanswered.replaceAll((id, request) -> new Request(request.op, result -> {}));
  }

  /** Runs a task as soon as all requests have results. */
  void whenIdle(Runnable task) {
    onIdle = task;
    tellIfIdle();
  }

  private void tellIfIdle() {
    if (unanswered.isEmpty()) {
      Runnable task = onIdle;
      onIdle = () -> {};
      task.run();
    }
  }

  @Override
  public void received(String line) {
    time.after(0, () -> receive(line));
  }

  private void receive(String line) {
    if (ended || line.isBlank()) {
      return;
    }
    try {
      ClientProgramProtocol.Result result = ClientProgramProtocol.result(line);
      answered = true;
      pool.hasAnswered();
      if (result.id() < 1 || result.id() > lastId) {
        throw new ClientProgramProtocol.Malformed(
            "answered the unknown request %d".formatted(result.id()));
      }
      finish(result);
    } catch (ClientProgramProtocol.Malformed e) {
      pool.reject(String.valueOf(e.getMessage()));
      ended("wrote an invalid result");
    }
  }

  private void finish(ClientProgramProtocol.Result result) throws ClientProgramProtocol.Malformed {
    Request request = unanswered.get(result.id());
    if (request == null) {
      if (result.id() == lastId) {
        throw new ClientProgramProtocol.Malformed(
            "answered request %d twice".formatted(result.id()));
      }
      return;
    }
    result.requireFits(request.op);
    unanswered.remove(result.id());
    request.done.accept(result);
    tellIfIdle();
  }

  @Override
  public void overflowed(String how) {
    time.after(0, () -> pool.reject(how));
  }

  @Override
  public void ended(String how) {
    time.after(0, () -> end(how));
  }

  private void end(String how) {
    if (ended) {
      return;
    }
    ended = true;
    if (!answered) {
      pool.endedWithoutAnswer(how);
    }
    Map<Long, Request> lost = new TreeMap<>(unanswered);
    unanswered.clear();
    lost.forEach((id, request) ->
        request.done.accept(
            new ClientProgramProtocol.Result(
                id, Op.Type.INFO, MissingNode.getInstance(), "client " + how)));
    tellIfIdle();
  }

  /** Ends the program. */
  void close() {
    ended = true;
    if (program != null) {
      program.close();
    }
  }
}
