package minos.store;

import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest.Setup;
import minos.host.cluster.ServerCluster;
import minos.host.cluster.Servers;
import minos.log.MinosLog;
import minos.process.ClientPrograms;
import minos.store.adapter.DescribedStoreAdapter;
import minos.store.client.RunKeys;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.StoreDescription;
import minos.store.world.StoreWorld;
import minos.time.Time;

/** Starts the servers and the client programs of a described store, in any {@link StoreWorld}. */
final class DescribedClusterStarter {
  private static final MinosLog LOG = MinosLog.of(DescribedClusterStarter.class);

  private DescribedClusterStarter() {}

  /**
   * Starts a cluster. If that fails, may retry with support for fewer kinds of faults.
   *
   * @param runsClientPrograms whether to start the store's client program, too
   * @param keys keeps the run's data apart from other data in a store that is already running
   * @param addressListener receives the addresses of the servers
   */
  static Cluster start(
      StoreDescription description,
      boolean runsClientPrograms,
      RunKeys keys,
      Setup setup,
      Time time,
      Consumer<ClusterPlaceholders> addressListener)
      throws ClusterFailed {
    StoreDescription store = description.withNodes(setup.nodes());
    if (store.clients().driver().isPresent()) {
      store.clients().driver().get().requireAvailable();
    }
    // Print the key range up front, so that the user can clean up after a killed run.
    keys.dataLocationNote().ifPresent(line -> LOG.info("{}", line));
    keys.dataLocationNote().ifPresent(setup.progress()::notice);
    StoreWorld world = StoreWorld.of(setup.deployment().world());
    while (true) {
      Optional<ClientPrograms> programs =
          runsClientPrograms ? Optional.of(new ClientPrograms()) : Optional.empty();
      Optional<Servers> servers = Optional.empty();
      try {
        StoreWorld.PreparedServers prepared = world.prepare(store, setup, time);
        servers = Optional.of(prepared.servers());
        addressListener.accept(prepared.placeholders());
        return ServerCluster.start(
            prepared.servers(),
            () ->
                store.attachment().isPresent()
                    ? new AttachedCluster(setup, prepared, programs, keys, time)
                    : new DescribedStoreAdapter(setup, prepared, programs, keys, time),
            time,
            setup.progress());
      } catch (ClusterFailed e) {
        programs.ifPresent(ClientPrograms::close);
        Optional<StoreWorld> fallback =
            servers.isEmpty() ? Optional.empty() : world.fallback(servers.get(), e);
        if (fallback.isEmpty()) {
          throw world.explainFailure(e, store, setup);
        }
        setup
            .progress()
            .notice("starting again with fewer kinds of faults, since " + e.getMessage());
        world = fallback.get();
      } catch (RuntimeException e) {
        programs.ifPresent(ClientPrograms::close);
        throw e;
      }
    }
  }
}
