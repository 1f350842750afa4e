package minos.app.bench;

import static minos.time.RealTime.systemNanos;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.socket.SocketClient;
import minos.kv.Command.Change;
import minos.raft.NodeId;
import minos.secure.Credentials;
import minos.time.RealTime;

/**
 * Measures failover time, from {@code kill -9} of the leader to the next acknowledged write.
 *
 * <p>The killed server is restarted, and must catch up before the next kill.
 */
record FailoverBenchmark(RaftServers servers) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Returns the duration of each failover in nanoseconds. */
  LatencySamples run(int kills) throws IOException {
    LatencySamples samples = new LatencySamples();
    try (SocketClient client =
        new SocketClient(
            servers.addresses(), Credentials.NONE, TIMEOUT, /* seed= */ 1, RealTime::systemNanos)) {
      for (int i = 0; i < kills; i++) {
        write(client, i);
        samples.add(timeFailover(client, i));
      }
    }
    return samples;
  }

  private long timeFailover(SocketClient client, int value) throws IOException {
    NodeId leader = servers.awaitLeader(TIMEOUT);
    long startNanos = systemNanos();
    servers.kill(leader.name());
    write(client, value);
    long failoverNanos = systemNanos() - startNanos;
    servers.restart(leader, TIMEOUT);
    return failoverNanos;
  }

  private static void write(SocketClient client, int value) throws IOException {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    client.call(
        new ClientCall.Change(new Change.Put(BenchLoad.KEY, Integer.toString(value))),
        outcome::complete);
    if (!(outcome.join() instanceof CallOutcome.Ok)) {
      throw new IOException("a write after a kill failed: " + outcome.join());
    }
  }
}
