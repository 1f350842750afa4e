package minos.app.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import minos.raft.NodeId;

/** The reference store under load from a client in this process. */
final class RaftBenchCluster implements BenchCluster {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final RaftServers servers;
  private final Retry pause;
  private final LongSupplier clock;

  RaftBenchCluster(RaftServers servers, LongSupplier clock) {
    this.servers = servers;
    this.clock = clock;
    this.pause = new Retry(clock);
  }

  @Override
  public String name() {
    return "minos";
  }

  @Override
  public BenchResult measure(BenchLoad load) throws IOException {
    List<BenchConnection> lanes = open(load.connections(), new KeySequence(1));
    try {
      return new ClosedLoopLoad(clock, this::cpuNanos).run(lanes, load);
    } finally {
      close(lanes);
    }
  }

  /** Connects to the leader, as soon as there is one. */
  List<BenchConnection> open(int count, KeySequence keys) throws IOException {
    return pause.until("a leader that opens sessions", PATIENCE, () -> openNow(count, keys));
  }

  private List<BenchConnection> openNow(int count, KeySequence keys) throws IOException {
    NodeId leader = servers.leader();
    List<BenchConnection> lanes = new ArrayList<>();
    try {
      while (lanes.size() < count) {
        lanes.add(BenchConnection.open(leader, servers.address(leader), keys));
      }
      return lanes;
    } catch (IOException e) {
      close(lanes);
      throw e;
    }
  }

  static void close(List<BenchConnection> lanes) throws IOException {
    for (BenchConnection lane : lanes) {
      lane.close();
    }
  }

  /** CPU time of the servers and of this process, which is the client. */
  private long cpuNanos() {
    return servers.cpuNanos() + BenchProcesses.cpuNanos(ProcessHandle.current());
  }
}
