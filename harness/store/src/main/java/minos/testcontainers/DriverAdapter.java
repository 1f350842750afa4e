package minos.testcontainers;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import minos.cluster.Client;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.AdoptedContainers;
import minos.history.Op;
import minos.host.ParallelTasks;
import minos.host.cluster.ServerCluster;
import minos.store.driver.BlockingClient;
import minos.store.driver.DriverSettings;
import minos.store.driver.StoreConnection;
import minos.store.request.StoreOperations;
import minos.time.Time;

/** Opens the clients of a {@link ContainerStore}, and probes its nodes for readiness. */
final class DriverAdapter extends ServerCluster {
  /** Generous, since an unknown store may have slow elections. */
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(10);

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

  /** A read of the key "probe"; it is not part of any history. */
  private static final Op READINESS_READ = StoreOperations.withoutArgument("read", "probe");

  private final List<DriverSettings.Server> servers;
  private final StoreConnection.Opener opener;
  private final Time time;
  private final Runnable afterClose;
  private volatile String lastError = "no answer";

  private record Address(AdoptedContainers cluster, String name) implements NodeAddress {
    @Override
    public String host() {
      return cluster.hostName(name);
    }

    @Override
    public int port(int port) {
      return cluster.port(name, port);
    }

    @Override
    public List<NodeAddress> all() {
      return cluster.nodes().stream()
          .<NodeAddress>map(node -> new Address(cluster, node.name()))
          .toList();
    }
  }

  DriverAdapter(
      AdoptedContainers cluster,
      DriverCalls<?> calls,
      Setup setup,
      Time time,
      Runnable afterClose) {
    super(cluster);
    this.afterClose = afterClose;
    // Use fresh keys: containers may outlive a run, and the checker expects empty objects.
    String prefix = "minos-%x-".formatted(setup.run().hashCode());
    this.servers =
        setup.nodes().stream()
            .map(node -> new DriverSettings.Server(node, /* address= */ node))
            .toList();
    this.opener = server -> calls.open(new Address(cluster, server.node()), prefix);
    this.time = time;
  }

  @Override
  public Client open(int process) {
    return new BlockingClient(servers, opener, process, time);
  }

  /** Whether any node answers a read; in many stores only the leader does. */
  @Override
  protected boolean isReady() {
    return ParallelTasks.map(servers, RuntimeException.class, this::answersRead).contains(true);
  }

  private boolean answersRead(DriverSettings.Server server) {
    FutureTask<Boolean> read =
        new FutureTask<>(() -> {
          try (StoreConnection connection = opener.open(server)) {
            Object unused = connection.perform(READINESS_READ);
            return true;
          }
        });
    // Uses a separate thread, since the driver may have no timeout.
    Thread.ofPlatform().daemon().name("probe " + server.node()).start(read);
    try {
      return read.get(READ_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      lastError =
          server.node() + ": " + String.valueOf(e.getCause()).lines().findFirst().orElse("");
    } catch (TimeoutException e) {
      read.cancel(true);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  @Override
  protected String whyNotReady() {
    return "no node answers a read of the driver (" + lastError + ")";
  }

  @Override
  public Duration startTimeout() {
    return START_TIMEOUT;
  }

  @Override
  public Duration takeover() {
    return FAILOVER_TIME;
  }

  @Override
  public List<String> primaries() {
    return List.of();
  }

  @Override
  public void close() {
    try {
      super.close();
    } finally {
      afterClose.run();
    }
  }
}
