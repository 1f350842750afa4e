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
 * A client for operations that are not part of the history. It performs one operation at a time,
 * each with a timeout. Used on the run's event loop.
 */
public final class UnrecordedClient implements AutoCloseable {
  /**
   * The index of the first operation. It is far above the history's indices, since a store may use
   * the index to detect duplicate requests.
   */
  private static final long FIRST_INDEX = 1_000_000_000;

  private final Factory factory;
  private @Nullable Client client;
  private int process;
  private boolean closed;

  /** Opens unrecorded clients for one cluster, and numbers their operations. */
  public static final class Factory {
    private final ClientSource cluster;
    private final Time time;
    private final Duration timeout;
    private long nextIndex = FIRST_INDEX;

    /** A process number that no client of the workload has. */
    private int nextProcess = 4_000_000;

    /**
     * Creates a factory.
     *
     * @param timeout the timeout of an operation; longer than the timeout of the store's client
     */
    public Factory(ClientSource cluster, Time time, Duration timeout) {
      this.cluster = cluster;
      this.time = time;
      this.timeout = timeout;
    }

    /** Skips operation indices that are already used. */
    public Factory skipIndices(long operations) {
      nextIndex += operations;
      return this;
    }

    public UnrecordedClient open() {
      return new UnrecordedClient(this);
    }
  }

  private UnrecordedClient(Factory factory) {
    this.factory = factory;
  }

  /**
   * Sends an operation to a node.
   *
   * @param onCompletion called once, in a separate task, unless the client is closed first
   */
  public void send(Invocation request, String node, Consumer<Completion> onCompletion) {
    Call call = new Call(onCompletion);
    try {
      if (client == null) {
        process = factory.nextProcess++;
        client = factory.cluster.open(process);
      }
      client.invoke(
          NodeSwitchingGenerator.routeTo(node, request)
              .op(factory.nextIndex++, /* nanos= */ 0, process),
          completion -> factory.time.after(0, () -> call.end(completion)));
    } catch (ClientContractViolationException e) {
      factory.time.after(0, () -> call.giveUp(String.valueOf(e.getMessage())));
    }
  }

  /** Runs the event loop until the operation has ended. */
  public Completion sendAndWait(Invocation request, String node) {
    List<Completion> completions = new ArrayList<>();
    send(request, node, completions::add);
    factory.time.runUntil(() -> !completions.isEmpty());
    return completions.getFirst();
  }

  /** The error of an operation that did not succeed. */
  public static String errorOf(Completion completion) {
    return String.valueOf(completion.extra().getOrDefault("error", "no reason given"));
  }

  private final class Call {
    private final Consumer<Completion> onCompletion;
    private final Time.Timer timeout;
    private boolean isOver;

    Call(Consumer<Completion> onCompletion) {
      this.onCompletion = onCompletion;
      this.timeout = factory.time.after(factory.timeout.toNanos(), () -> giveUp("no answer"));
    }

    void giveUp(String why) {
      end(new Completion(Op.Type.INFO, /* value= */ null, Map.of("error", why)));
    }

    void end(Completion completion) {
      if (isOver || closed) {
        return;
      }
      isOver = true;
      timeout.cancel();
      if (completion.type() == Op.Type.INFO) {
        disconnect(); // the answer may still come on that connection
      }
      onCompletion.accept(completion);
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
