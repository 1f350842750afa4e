package minos.app.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.local.FreePorts;
import minos.local.LocalProgram;

/** Starts three servers of the installed etcd with default settings, for comparison. */
final class EtcdBenchCluster implements BenchCluster, AutoCloseable {
  private static final int SERVERS = 3;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final Path folder;
  private final BenchProcesses processes;
  private final H2loadClient client;
  private final Retry retry;
  private final List<Integer> ports = new ArrayList<>();

  EtcdBenchCluster(Path folder, LongSupplier clock) throws IOException {
    this.folder = folder;
    this.processes = new BenchProcesses(folder);
    this.client = new H2loadClient(folder);
    this.retry = new Retry(clock);
    for (int i = 0; i < 2 * SERVERS; i++) {
      ports.add(FreePorts.find());
    }
  }

  /** The required programs that are not on the PATH. */
  static List<String> missing() {
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.of("etcd", "h2load")
        .filter(program -> LocalProgram.find(program, path).isEmpty())
        .toList();
  }

  void startAll() throws IOException {
    String cluster =
        IntStream.range(0, SERVERS)
            .mapToObj(server -> "e" + server + "=" + peerUrl(server))
            .collect(Collectors.joining(","));
    for (int server = 0; server < SERVERS; server++) {
      processes.start(
          "e" + server,
          List.of(
              "etcd",
              "--name=e" + server,
              "--data-dir=" + folder.resolve("e" + server),
              "--listen-client-urls=" + url(server),
              "--advertise-client-urls=" + url(server),
              "--listen-peer-urls=" + peerUrl(server),
              "--initial-advertise-peer-urls=" + peerUrl(server),
              "--initial-cluster=" + cluster,
              "--initial-cluster-state=new"));
    }
  }

  private String url(int server) {
    return "http://127.0.0.1:" + ports.get(server);
  }

  private String peerUrl(int server) {
    return "http://127.0.0.1:" + ports.get(SERVERS + server);
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public BenchResult measure(BenchLoad load) throws IOException {
    String leader = retry.until("an etcd leader", PATIENCE, this::leader);
    long before = processes.cpuNanos();
    Path log = client.run(leader, load);
    long spent = processes.cpuNanos() - before + client.cpuNanos();
    // CPU time includes the warm-up, which the log leaves out.
    double share = (double) load.time().toNanos() / load.warmUp().plus(load.time()).toNanos();
    try (Stream<String> lines = Files.lines(log)) {
      return H2loadClient.figure(lines, load, (long) (spent * share));
    }
  }

  /** The URL of the leader, according to the metrics. */
  private String leader() throws IOException {
    processes.check();
    for (int server = 0; server < SERVERS; server++) {
      if (metrics(server).lines().anyMatch("etcd_server_is_leader 1"::equals)) {
        return url(server);
      }
    }
    throw new IOException("there is no leader");
  }

  private String metrics(int server) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url(server) + "/metrics")).timeout(PATIENCE).build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    processes.close();
  }
}
