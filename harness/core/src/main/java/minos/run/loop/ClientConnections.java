package minos.run.loop;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.capability.ClientSource;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitchingGenerator;
import minos.run.RunPlan;
import minos.run.readback.ObjectReads;
import minos.sighting.Marks;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Opens the clients of processes. With pipelining, several processes share one client and
 * connection, and send without waiting for earlier responses.
 *
 * <p>After an unknown outcome, a process gets a new connection. The processes that shared the old
 * one move to the new one when they next reconnect.
 */
final class ClientConnections {
  private static final Duration PREPARATION_TIMEOUT = Duration.ofSeconds(30);

  private final ClientSource clientSource;
  private final int pipelineDepth;
  private final Map<Integer, Connection> currentConnections = new HashMap<>();

  /**
   * Creates the connection pool of a run.
   *
   * @param pipelineDepth number of processes that share a connection; 1 for no sharing
   */
  ClientConnections(ClientSource clientSource, int pipelineDepth) {
    this.clientSource = clientSource;
    this.pipelineDepth = pipelineDepth;
  }

  /**
   * Opens and warms up the first clients before the run's clock starts. Some take seconds to start,
   * which would look like timeouts.
   */
  List<Client> openAndWarmUp(RunPlan plan, Time time) {
    List<Client> clients =
        IntStream.range(0, plan.clients().concurrency())
            .mapToObj(slot -> open(slot, /* process= */ slot))
            .toList();
    // Warm up with the first of the final reads. Look two steps ahead, since the generator's first
    // step may be a pause.
    int stepsMax = 2;
    List<Invocation> reads =
        Lookahead.peekOperations(
                plan.operations().finalReads(),
                /* startNanos= */ 0,
                /* process= */ any -> 0,
                stepsMax)
            .stream()
            // No history has the warm-up, so it must store no value. A stored script may have one.
            .filter(it -> ObjectReads.isReadOnly(it) || it.value() == null)
            .toList();
    int[] unpreparedCount = {0};
    for (int process = 0; process < clients.size() && !reads.isEmpty(); process++) {
      unpreparedCount[0]++;
      Op read =
          NodeSwitchingGenerator.routeAnywhere(reads.getFirst())
              .op(/* index= */ 0, /* nanos= */ 0, process);
      clients.get(process).prepare(read, () -> unpreparedCount[0]--);
    }
    if (unpreparedCount[0] > 0) {
      boolean unused = time.await(PREPARATION_TIMEOUT, () -> unpreparedCount[0] == 0);
    }
    return clients;
  }

  /**
   * Opens the client of a process.
   *
   * @param slot the process's index among the concurrent processes; adjacent slots share a
   *     connection
   */
  Client open(int slot, int process) {
    if (pipelineDepth == 1) {
      return clientSource.open(process);
    }
    Connection existing = currentConnections.get(connectionNumber(slot));
    Connection connection =
        existing == null || existing.isAbandoned
            ? new Connection(clientSource.open(process))
            : existing;
    currentConnections.put(connectionNumber(slot), connection);
    return connection.join();
  }

  /** The index of the connection that this slot uses, from 0. */
  int connectionNumber(int slot) {
    return slot / pipelineDepth;
  }

  /** A client that several processes use. */
  private static final class Connection {
    private final Client client;
    private int refCount;

    /** Set when any process leaves; no process may join afterward. */
    private boolean isAbandoned;

    Connection(Client client) {
      this.client = client;
    }

    Client join() {
      refCount++;
      return new Client() {
        private boolean isClosed;

        @Override
        public void prepare(Op read, Runnable ready) {
          client.prepare(read, ready);
        }

        @Override
        public void invoke(Op invocation, Consumer<Completion> done) {
          client.invoke(invocation, done);
        }

        @Override
        public void close() {
          if (!isClosed) {
            isClosed = true;
            leave();
          }
        }
      };
    }

    private void leave() {
      isAbandoned = true;
      refCount--;
      if (refCount == 0) {
        client.close();
      }
    }
  }

  /**
   * Its clients send {@link Marks} in place of the workload's values, if the world can see them.
   */
  static ClientSource sourceFor(Cluster cluster, RunPlan plan) {
    boolean takesMarks = cluster.sightingLog().filter(log -> !log.areMarksRefused()).isPresent();
    return takesMarks && plan.operations().hasUniqueValues()
        ? process -> new MarkingClient(cluster.open(process))
        : cluster;
  }

  private record MarkingClient(Client client) implements Client {
    @Override
    public void invoke(Op op, Consumer<Completion> done) {
      client.invoke(
          op.value() == null ? op : marked(op, Marks.toWire(op.value())),
          answer ->
              done.accept(
                  new Completion(answer.type(), Marks.fromWire(answer.value()), answer.extra())));
    }

    private static Op marked(Op op, @Nullable Object mark) {
      return new Op(
          op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), mark, op.extra());
    }

    @Override
    public void prepare(Op read, Runnable ready) {
      client.prepare(read, ready);
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
