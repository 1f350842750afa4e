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
import minos.run.NodeSwitches;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a run, each with its client and at most one open operation. After an operation
 * of unknown outcome, a new process with a new client replaces the old one.
 */
final class LogicalProcesses implements ClientPool, AutoCloseable {
  /**
   * The name of the operation that changes nothing, so that it counts as failed after a timeout.
   */
  private static final String READ = "read";

  private final ClientConnections connections;
  private final Optional<ClientRouter> router;
  private final Time time;
  private final HistoryRecorder recorder;
  private final long timeoutNanos;
  private final ClientReserve reserve;
  private final List<Place> places = new ArrayList<>();
  private final ArrayDeque<Place> free = new ArrayDeque<>();
  private Runnable onFree = () -> {};
  private boolean closed;

  /**
   * @param clients of the first processes
   * @param connections opens those of later ones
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
    this.reserve = new ClientReserve(clients.size(), timeoutNanos);
    for (int process = 0; process < clients.size(); process++) {
      Place place = new Place(process, clients.get(process));
      places.add(place);
      free.add(place);
    }
  }

  @Override
  public void onFree(Runnable task) {
    onFree = task;
  }

  @Override
  public @Nullable Integer nextFree() {
    Place place = free.peek();
    return place == null ? null : place.process;
  }

  ClientReserve reserve() {
    return reserve;
  }

  int places() {
    return places.size();
  }

  boolean isFree(int place) {
    return free.contains(places.get(place));
  }

  @Override
  public int open() {
    return places.size() - free.size();
  }

  @Override
  public void begin(Invocation invocation, Consumer<Completion> ended) {
    free.remove().begin(invocation, ended);
  }

  /** Starts an operation on the process with this position, which must be free. */
  void begin(int place, Invocation invocation, Consumer<Completion> ended) {
    Place taken = places.get(place);
    if (!free.remove(taken)) {
      throw new IllegalStateException("place " + place + " is not free");
    }
    taken.begin(invocation, ended);
  }

  /** Closes all clients, even if some throw; later completions are ignored. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    List<RuntimeException> failures = new ArrayList<>();
    for (Place place : places) {
      try {
        place.client.close();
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

  private IllegalStateException broken(Op op, String what) {
    return recorder.fail(
        new IllegalStateException(
            "the client of process "
                + op.process()
                + " "
                + what
                + " (index "
                + op.index()
                + ", "
                + op.f()
                + "): this is a bug in the client, so the run proves nothing"));
  }

  /** An open operation. */
  private static final class Pending {
    private final Op op;
    private final Consumer<Completion> ended;
    private final Optional<ClientRouter.Trip> trip;
    private boolean answered;
    private boolean givenUp;

    Pending(Op op, Consumer<Completion> ended, Optional<ClientRouter.Trip> trip) {
      this.op = op;
      this.ended = ended;
      this.trip = trip;
    }
  }

  /** A slot for one process at a time. */
  private final class Place {
    private int process;
    private Client client;
    private @Nullable Pending pending;
    private boolean watched;

    /** The node of the latest operation; empty if the client chooses. */
    private String node = "";

    Place(int process, Client client) {
      this.process = process;
      this.client = client;
    }

    void begin(Invocation invocation, Consumer<Completion> ended) {
      int connection = connections.number(process % places.size());
      Optional<ClientRouter.Trip> trip = router.map(it -> it.begin(connection, invocation));
      Invocation sent = trip.map(it -> moveTo(it.node(), invocation)).orElse(invocation);
      Pending begun = new Pending(recorder.invoked(process, sent, node), ended, trip);
      pending = begun;
      reserve.began(begun.op);
      watch(timeoutNanos);
      try {
        client.invoke(begun.op, completion -> answer(begun, completion));
      } catch (RuntimeException e) {
        recorder.throwIfFailed();
        if (begun.answered) {
          throw e;
        }
        if (e instanceof ClientContractViolationException unusable) {
          throw recorder.fail(unusable);
        }
        if (e instanceof IllegalArgumentException) {
          throw recorder.fail(
              new IllegalArgumentException(
                  "the client does not support this operation of the workload: " + e.getMessage(),
                  e));
        }
        giveUp(begun, "the client threw " + e);
      }
    }

    /**
     * A transaction at another node gets a new process: stores promise the order of a session only
     * for one connection, and the checker takes each process for a session.
     */
    private Invocation moveTo(String next, Invocation invocation) {
      if (invocation.f().equals("txn") && !node.isEmpty() && !node.equals(next)) {
        process += places.size();
      }
      node = next;
      return NodeSwitches.at(next, invocation);
    }

    private void answer(Pending asked, Completion completion) {
      if (closed) {
        return;
      }
      if (asked.answered) {
        throw broken(asked.op, "completed an operation twice");
      }
      asked.answered = true;
      if (completion.type() == Op.Type.INVOKE) {
        throw broken(asked.op, "completed an operation with invoke");
      }
      if (!asked.givenUp) {
        end(asked, completion, completion.type() == Op.Type.INFO);
      }
    }

    private void giveUp(Pending asked, String why) {
      asked.givenUp = true;
      Op.Type type = asked.op.f().equals(READ) ? Op.Type.FAIL : Op.Type.INFO;
      Map<String, Object> extra = new TreeMap<>(Map.of("error", why));
      asked.trip.ifPresent(trip -> extra.put("node", trip.node()));
      end(asked, new Completion(type, asked.op.value(), extra), true);
    }

    private void end(Pending asked, Completion completion, boolean inDoubt) {
      recorder.completed(asked.op, completion, node);
      reserve.ended(asked.op, completion.type(), recorder.nanos());
      asked.trip.ifPresent(trip -> trip.end(completion.type()));
      pending = null;
      if (inDoubt) {
        client.close();
        process += places.size();
        client = connections.open(process % places.size(), process);
      }
      free.add(this);
      asked.ended.accept(completion);
      onFree.run();
    }

    /**
     * Uses one timer at a time, which checks again when it expires: a timer for each operation
     * would fill the queue of a busy run.
     */
    private void watch(long nanos) {
      if (!watched) {
        watched = true;
        time.after(nanos, this::look);
      }
    }

    private void look() {
      watched = false;
      if (pending != null) {
        long left = pending.op.time() + timeoutNanos - recorder.nanos();
        if (left > 0) {
          watch(left);
        } else {
          giveUp(pending, "no answer within " + timeoutNanos / 1_000_000 + " ms");
        }
      }
    }
  }
}
