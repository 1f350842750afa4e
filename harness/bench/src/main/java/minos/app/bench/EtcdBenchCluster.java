package minos.app.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.local.FreePorts;
import minos.local.LocalProgram;

/** Starts three servers of the installed etcd with default settings, for comparison. */
final class EtcdBenchCluster extends BenchCluster {
  private static final Duration ELECTION_WAIT = Duration.ofSeconds(20);

  private final H2loadClient client;

  /** The client ports of all servers, then their peer ports. */
  private final List<Integer> ports = new ArrayList<>();

  EtcdBenchCluster(Path folder) throws IOException {
    super("etcd", folder);
    this.client = new H2loadClient(folder);

    for (int i = 0; i < 2 * SERVER_COUNT; i++) {
      ports.add(FreePorts.allocate());
    }
  }

  /** The required programs that are not on the PATH. */
  static List<String> missingPrograms() {
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.of("etcd", "h2load")
        .filter(program -> LocalProgram.find(program, path).isEmpty())
        .toList();
  }

  void startAll() throws IOException {
    String cluster =
        IntStream.range(0, SERVER_COUNT)
            .mapToObj(server -> "e" + server + "=" + peerUrl(server))
            .collect(Collectors.joining(","));
    for (int server = 0; server < SERVER_COUNT; server++) {
      start(
          "e" + server,
          LocalProgram.of(
              "etcd",
              "--name=e" + server,
              "--data-dir=" + folder.resolve("e" + server),
              "--listen-client-urls=" + clientUrl(server),
              "--advertise-client-urls=" + clientUrl(server),
              "--listen-peer-urls=" + peerUrl(server),
              "--initial-advertise-peer-urls=" + peerUrl(server),
              "--initial-cluster=" + cluster,
              "--initial-cluster-state=new"));
    }
  }

  private String clientUrl(int server) {
    return "http://127.0.0.1:" + ports.get(server);
  }

  private String peerUrl(int server) {
    return "http://127.0.0.1:" + ports.get(SERVER_COUNT + server);
  }

  @Override
  BenchResult measure(BenchLoad load) throws IOException {
    String leader = retryUntil("an etcd leader", ELECTION_WAIT, this::leaderUrl);
    long serverCpuNanosBefore = cpuNanos();
    Path requestLog = client.run(leader, load);
    long totalCpuNanos = cpuNanos() - serverCpuNanosBefore + client.cpuNanos();
    // CPU time includes the warm-up, which the log leaves out.
    double measuredShare =
        (double) load.duration().toNanos() / load.warmUp().plus(load.duration()).toNanos();
    try (Stream<String> lines = Files.lines(requestLog)) {
      return H2loadClient.parseResult(lines, load, (long) (totalCpuNanos * measuredShare));
    }
  }

  /** The URL of the leader, according to the metrics. */
  private String leaderUrl() throws IOException {
    requireRunning();
    for (int server = 0; server < SERVER_COUNT; server++) {
      if (httpGet(clientUrl(server) + "/metrics")
          .lines()
          .anyMatch("etcd_server_is_leader 1"::equals)) {
        return clientUrl(server);
      }
    }
    throw new IOException("there is no leader");
  }
}
