package minos.run.loop;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.capability.ClientSource;
import minos.history.Op;

/**
 * Opens the clients of processes. With pipelining, several processes share a client, which sends
 * the requests of all of them on one connection without waiting for earlier responses.
 *
 * <p>After an operation of unknown outcome, a process gets a new connection, which the others join
 * when they leave the old one.
 */
final class ClientConnections {
  private final ClientSource cluster;
  private final int pipeline;
  private final Map<Integer, Connection> latest = new HashMap<>();

  /**
   * @param pipeline number of processes that share a connection; 1 for none
   */
  ClientConnections(ClientSource cluster, int pipeline) {
    this.cluster = cluster;
    this.pipeline = pipeline;
  }

  /**
   * @param place position of the process; neighbours share connections
   */
  Client open(int place, int process) {
    if (pipeline == 1) {
      return cluster.open(process);
    }
    Connection known = latest.get(number(place));
    Connection used =
        known == null || known.isAbandoned ? new Connection(cluster.open(process)) : known;
    latest.put(number(place), used);
    return used.join();
  }

  /** The number of the connection that the process at this position uses, from 0. */
  int number(int place) {
    return place / pipeline;
  }

  /** A client that several processes use. */
  private static final class Connection {
    private final Client client;
    private int users;

    /** Whether a process has left it, so that no other one joins. */
    private boolean isAbandoned;

    Connection(Client client) {
      this.client = client;
    }

    Client join() {
      users++;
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
      users--;
      if (users == 0) {
        client.close();
      }
    }
  }
}
