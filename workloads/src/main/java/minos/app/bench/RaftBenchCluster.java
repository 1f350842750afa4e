package minos.app.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import minos.raft.NodeId;

/** The reference store under load from a client in this process. */
record RaftBenchCluster(RaftServers servers, LongSupplier clock) implements BenchCluster {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Override
  public String name() {
    return "minos";
  }

  @Override
  public BenchResult measure(BenchLoad load) throws IOException {
    List<BenchConnection> connections = open(load.connections(), new KeySequence(1));
    try {
      return new ClosedLoopLoad(clock, this::cpuNanos).run(connections, load);
    } finally {
      close(connections);
    }
  }

  /** Connects to the leader, as soon as there is one. */
  List<BenchConnection> open(int count, KeySequence keys) throws IOException {
    return new Retry(clock)
        .until("a leader that opens sessions", PATIENCE, () -> openNow(count, keys));
  }

  private List<BenchConnection> openNow(int count, KeySequence keys) throws IOException {
    NodeId leader = servers.leader();
    List<BenchConnection> connections = new ArrayList<>();
    try {
      while (connections.size() < count) {
        connections.add(BenchConnection.open(leader, servers.address(leader), keys));
      }
      return connections;
    } catch (IOException e) {
      close(connections);
      throw e;
    }
  }

  static void close(List<BenchConnection> connections) throws IOException {
    for (BenchConnection connection : connections) {
      connection.close();
    }
  }

  /** CPU time of the servers and of this process, which is the client. */
  private long cpuNanos() {
    return servers.cpuNanos() + BenchProcesses.cpuNanos(ProcessHandle.current());
  }
}
