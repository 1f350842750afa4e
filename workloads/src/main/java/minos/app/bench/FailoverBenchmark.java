package minos.app.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import minos.client.CallOutcome;
import minos.client.socket.SocketClient;
import minos.kv.Command.Change;
import minos.raft.NodeId;
import minos.secure.Credentials;

/**
 * Measures how long writes are impossible after the leader was killed: from {@code kill -9} to the
 * next acknowledged write.
 *
 * <p>The killed server is started again, and must catch up before the next kill.
 */
record FailoverBenchmark(RaftServers servers, LongSupplier clock) {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Returns the duration of each failover in nanoseconds. */
  LatencySamples run(int kills) throws IOException {
    LatencySamples samples = new LatencySamples();
    try (SocketClient client =
        new SocketClient(servers.directory(), Credentials.NONE, LIMIT, 1, clock)) {
      for (int i = 0; i < kills; i++) {
        write(client, i);
        samples.add(killLeader(client, i));
      }
    }
    return samples;
  }

  private long killLeader(SocketClient client, int number) throws IOException {
    Retry retry = new Retry(clock);
    NodeId leader = retry.until("a leader", LIMIT, servers::leader);
    long begun = clock.getAsLong();
    servers.kill(leader);
    write(client, number);
    long nanos = clock.getAsLong() - begun;
    servers.start(leader);
    long ignored =
        retry.until(leader + " to catch up", LIMIT, () -> servers.requireCaughtUp(leader));
    return nanos;
  }

  private static void write(SocketClient client, int number) throws IOException {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    client.change(new Change.Put(BenchLoad.KEY, Integer.toString(number)), outcome::complete);
    try {
      CallOutcome known = outcome.get(2 * LIMIT.toSeconds(), TimeUnit.SECONDS);
      if (!(known instanceof CallOutcome.Ok)) {
        throw new IOException("a write after a kill failed: " + known);
      }
    } catch (InterruptedException e) {
      throw Retry.interrupted();
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("a write after a kill had no answer", e);
    }
  }
}
