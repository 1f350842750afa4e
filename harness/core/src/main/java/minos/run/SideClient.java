package minos.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.ClientContractViolationException;
import minos.cluster.capability.ClientSource;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * A client for operations that are no part of the history. It performs one at a time, and gives
 * each a time limit. Used on the run's event loop.
 */
public final class SideClient implements AutoCloseable {
  /** Far above those of the history, since a store may recognize a repeated request by it. */
  private static final long FIRST_INDEX = 1_000_000_000;

  private final Source source;
  private @Nullable Client client;
  private boolean closed;

  /** Opens such clients for one cluster, and numbers their operations. */
  public static final class Source {
    private final ClientSource cluster;
    private final Time time;
    private final Duration limit;
    private long index = FIRST_INDEX;

    /** A process number that no client of the workload has. */
    private int process = 4_000_000;

    /**
     * @param limit for an operation; longer than the client's own timeout
     */
    public Source(ClientSource cluster, Time time, Duration limit) {
      this.cluster = cluster;
      this.time = time;
      this.limit = limit;
    }

    /** Goes on with the numbers after those that an earlier source has used. */
    public Source after(long operations) {
      index += operations;
      return this;
    }

    public SideClient open() {
      return new SideClient(this);
    }
  }

  private SideClient(Source source) {
    this.source = source;
  }

  /**
   * @param done called once, in a task of its own, unless the client is closed before
   */
  public void send(Invocation request, String node, Consumer<Completion> done) {
    Call call = new Call(done);
    try {
      if (client == null) {
        client = source.cluster.open(source.process++);
      }
      client.invoke(
          NodeSwitches.at(node, request).op(source.index++, 0, source.process),
          completion -> source.time.after(0, () -> call.end(completion)));
    } catch (ClientContractViolationException e) {
      source.time.after(0, () -> call.giveUp(String.valueOf(e.getMessage())));
    }
  }

  /** Runs the event loop until the operation has ended. */
  public Completion await(Invocation request, String node) {
    List<Completion> ended = new ArrayList<>();
    send(request, node, ended::add);
    source.time.runUntil(() -> !ended.isEmpty());
    return ended.getFirst();
  }

  /** The error of an operation that did not succeed. */
  public static String error(Completion completion) {
    return String.valueOf(completion.extra().getOrDefault("error", "no reason given"));
  }

  private final class Call {
    private final Consumer<Completion> done;
    private final Time.Timer limit;
    private boolean isOver;

    Call(Consumer<Completion> done) {
      this.done = done;
      this.limit = source.time.after(source.limit.toNanos(), () -> giveUp("no answer"));
    }

    void giveUp(String why) {
      end(new Completion(Op.Type.INFO, null, Map.of("error", why)));
    }

    void end(Completion completion) {
      if (isOver || closed) {
        return;
      }
      isOver = true;
      limit.cancel();
      if (completion.type() == Op.Type.INFO) {
        disconnect(); // the answer may still come on that connection
      }
      done.accept(completion);
    }
  }

  private void disconnect() {
    if (client != null) {
      client.close();
      client = null;
    }
  }

  @Override
  public void close() {
    closed = true;
    disconnect();
  }
}
