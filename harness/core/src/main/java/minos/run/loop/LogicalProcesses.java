package minos.run.loop;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.ClientContractViolationException;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.ClientPool;
import minos.run.NodeSwitchingGenerator;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a run, each with its client and at most one open operation. After an operation
 * of unknown outcome, a new process with a new client replaces the old one.
 */
final class LogicalProcesses implements ClientPool, AutoCloseable {
  private static final String READ = "read";

  private final ClientConnections connections;
  private final Optional<ClientRouter> router;
  private final Time time;
  private final HistoryRecorder recorder;
  private final long timeoutNanos;
  private final ClientReserve clientReserve;
  private final List<Slot> slots = new ArrayList<>();
  private final ArrayDeque<Slot> idleSlots = new ArrayDeque<>();
  private Runnable onIdle = () -> {};
  private boolean closed;

  /**
   * Creates one process for each client.
   *
   * @param clients the clients of the initial processes
   * @param connections opens the clients of later processes
   * @param router empty if clients choose their nodes themselves
   */
  LogicalProcesses(
      ClientConnections connections,
      List<Client> clients,
      Optional<ClientRouter> router,
      Time time,
      HistoryRecorder recorder,
      Duration timeout) {
    this.connections = connections;
    this.router = router;
    this.time = time;
    this.recorder = recorder;
    this.timeoutNanos = timeout.toNanos();
    this.clientReserve = new ClientReserve(clients.size(), timeoutNanos);
    for (int process = 0; process < clients.size(); process++) {
      Slot slot = new Slot(process, clients.get(process));
      slots.add(slot);
      idleSlots.add(slot);
    }
  }

  @Override
  public void onIdle(Runnable task) {
    onIdle = task;
  }

  @Override
  public @Nullable Integer nextIdleProcess() {
    Slot slot = idleSlots.peek();
    return slot == null ? null : slot.process;
  }

  /** Holds some clients back, so that hanging requests cannot block all of them. */
  ClientReserve clientReserve() {
    return clientReserve;
  }

  int slotCount() {
    return slots.size();
  }

  boolean isIdle(int slot) {
    return idleSlots.contains(slots.get(slot));
  }

  @Override
  public int pendingCount() {
    return slots.size() - idleSlots.size();
  }

  @Override
  public void begin(Invocation invocation, Consumer<Completion> onCompletion) {
    idleSlots.remove().begin(invocation, onCompletion);
  }

  /** Starts an operation on the process in the given slot, which must be idle. */
  void begin(int slot, Invocation invocation, Consumer<Completion> onCompletion) {
    Slot chosenSlot = slots.get(slot);
    if (!idleSlots.remove(chosenSlot)) {
      throw new IllegalStateException("slot " + slot + " is busy");
    }
    chosenSlot.begin(invocation, onCompletion);
  }

  /** Closes all clients, even if some throw; later completions are ignored. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    List<RuntimeException> failures = new ArrayList<>();
    for (Slot slot : slots) {
      try {
        slot.client.close();
      } catch (RuntimeException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      RuntimeException first = failures.getFirst();
      failures.subList(1, failures.size()).forEach(first::addSuppressed);
      throw first;
    }
  }

  private IllegalStateException failOnClientBug(Op op, String problem) {
    return recorder.markFailed(
        new IllegalStateException(
            "the client of process "
                + op.process()
                + " "
                + problem
                + " (index "
                + op.index()
                + ", "
                + op.f()
                + "): this is a bug in the client, so the run proves nothing"));
  }

  /** An open operation. */
  private static final class Pending {
    private final Op op;
    private final Consumer<Completion> onCompletion;
    private final Optional<ClientRouter.RoutedOperation> routedOp;
    private boolean answered;
    private boolean isAbandoned;

    Pending(
        Op op, Consumer<Completion> onCompletion, Optional<ClientRouter.RoutedOperation> routedOp) {
      this.op = op;
      this.onCompletion = onCompletion;
      this.routedOp = routedOp;
    }
  }

  /** Holds one process at a time. With n slots, slot i holds the processes i, i + n, i + 2n, ... */
  private final class Slot {
    private int process;
    private Client client;
    private @Nullable Pending pending;
    private boolean isTimerSet;

    /** The node of the latest operation; empty if the client chooses. */
    private String node = "";

    Slot(int process, Client client) {
      this.process = process;
      this.client = client;
    }

    private int index() {
      return process % slots.size();
    }

    void begin(Invocation invocation, Consumer<Completion> onCompletion) {
      int connection = connections.connectionNumber(index());
      Optional<ClientRouter.RoutedOperation> routedOp =
          router.map(it -> it.begin(connection, invocation));
      Invocation sent = routedOp.map(it -> routeToNode(it.node(), invocation)).orElse(invocation);
      Pending operation =
          new Pending(recorder.recordInvocation(process, sent, node), onCompletion, routedOp);
      pending = operation;
      clientReserve.recordStart(operation.op);
      scheduleTimeoutCheck(timeoutNanos);
      try {
        client.invoke(operation.op, completion -> onAnswer(operation, completion));
      } catch (RuntimeException e) {
        recorder.throwIfFailed();
        if (operation.answered) {
          throw e; // The operation has completed, so the exception cannot become its outcome.
        }
        if (e instanceof ClientContractViolationException violation) {
          throw recorder.markFailed(violation);
        }
        if (e instanceof IllegalArgumentException) {
          throw recorder.markFailed(
              new IllegalArgumentException(
                  "the client does not support this operation of the workload: " + e.getMessage(),
                  e));
        }
        abandon(operation, "the client threw " + e);
      }
    }

    /**
     * Uses a new process when a transaction switches nodes. The checker treats a process as a
     * session, and stores guarantee session order only per connection.
     */
    private Invocation routeToNode(String nextNode, Invocation invocation) {
      boolean changesNode = !node.isEmpty() && !node.equals(nextNode);
      if (invocation.f().equals("txn") && changesNode) {
        process += slots.size();
      }
      node = nextNode;
      return NodeSwitchingGenerator.routeTo(nextNode, invocation);
    }

    private void onAnswer(Pending operation, Completion completion) {
      if (closed) {
        return;
      }
      if (operation.answered) {
        throw failOnClientBug(operation.op, "completed an operation twice");
      }
      operation.answered = true;
      if (completion.type() == Op.Type.INVOKE) {
        throw failOnClientBug(operation.op, "completed an operation with invoke");
      }
      if (!operation.isAbandoned) {
        end(operation, completion, /* needsNewProcess= */ completion.type() == Op.Type.INFO);
      }
    }

    private void abandon(Pending operation, String why) {
      operation.isAbandoned = true;
      // Reads have no effect, so an abandoned read counts as failed.
      Op.Type type = operation.op.f().equals(READ) ? Op.Type.FAIL : Op.Type.INFO;
      Map<String, Object> extra = new TreeMap<>(Map.of("error", why));
      operation.routedOp.ifPresent(routedOp -> extra.put("node", routedOp.node()));
      end(
          operation,
          new Completion(type, operation.op.value(), extra),
          /* needsNewProcess= */ true);
    }

    private void end(Pending operation, Completion completion, boolean needsNewProcess) {
      recorder.recordCompletion(operation.op, completion, node);
      clientReserve.recordCompletion(operation.op, completion.type(), recorder.nanosSinceStart());
      operation.routedOp.ifPresent(routedOp -> routedOp.end(completion.type()));
      pending = null;
      if (needsNewProcess) {
        client.close();
        process += slots.size();
        client = connections.open(index(), process);
      }
      idleSlots.add(this);
      operation.onCompletion.accept(completion);
      onIdle.run();
    }

    /**
     * Uses one timer per slot, re-armed on expiry: a timer per operation would flood a busy run's
     * queue.
     */
    private void scheduleTimeoutCheck(long delayNanos) {
      if (!isTimerSet) {
        isTimerSet = true;
        time.after(delayNanos, this::checkTimeout);
      }
    }

    private void checkTimeout() {
      isTimerSet = false;
      if (pending != null) {
        long remainingNanos = pending.op.time() + timeoutNanos - recorder.nanosSinceStart();
        if (remainingNanos > 0) {
          scheduleTimeoutCheck(remainingNanos);
        } else {
          abandon(pending, "no answer within " + timeoutNanos / 1_000_000 + " ms");
        }
      }
    }
  }
}
