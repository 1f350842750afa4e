package minos.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest.Setup;
import minos.history.Op;
import minos.host.cluster.ServerCluster;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.Servers;
import minos.log.MinosLog;
import minos.process.ClientPrograms;
import minos.secret.Masker;
import minos.store.adapter.DescribedStoreAdapter;
import minos.store.client.RunKeys;
import minos.store.description.BuiltInClientDescription;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.StoreDescription;
import minos.store.driver.StoreDriver;
import minos.store.world.StoreWorld;
import minos.time.RealTime;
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

  /**
   * An existing cluster that Minos only connects to. It outlives the run, so the run must remove
   * its own data.
   */
  private static final class AttachedCluster extends DescribedStoreAdapter {
    private final ClusterPlaceholders placeholders;
    private final RunKeys keys;

    AttachedCluster(
        Setup setup,
        StoreWorld.PreparedServers prepared,
        Optional<ClientPrograms> programs,
        RunKeys keys,
        Time time) {
      super(setup, prepared, programs, keys, time);
      this.placeholders = prepared.placeholders();
      this.keys = keys;
    }

    /**
     * Removes the data over new connections, since the run's connections may be broken. Returns a
     * message that says what was removed or remains.
     */
    @Override
    public Optional<String> removeOwnData() {
      Optional<BuiltInClientDescription> builtInClient = placeholders.store().clients().driver();
      return Optional.of(builtInClient.map(this::removeByPrefix).orElseGet(this::removeByRequests));
    }

    private String removeByPrefix(BuiltInClientDescription client) {
      String dataLabel = "the data of this run (" + keys.prefix() + "*)";
      try (StoreDriver driver =
          client.createDriver(
              placeholders, placeholders.clientFacingServers(), keys.prefix(), new RealTime())) {
        Optional<String> failure = driver.removeRunData();
        return failure
            .map(why -> "cannot remove " + dataLabel + ": " + Masker.maskOutput(why))
            .orElse("removed " + dataLabel);
      }
    }

    private String removeByRequests() {
      String leftoverMessage =
          "the keys of this run, from %d on, remain".formatted(keys.firstKey());
      if (keys.hasUndeletableObjects()) {
        return leftoverMessage + ": only registers can be deleted";
      }
      if (!placeholders.store().clients().operations().contains("delete")) {
        return leftoverMessage + "; add the operation 'delete' to remove them";
      }
      Op sampleDelete = RunKeys.deleteOp(/* key= */ 0);
      Optional<String> obstacle = placeholders.store().whyUnsafe(sampleDelete);
      if (obstacle.isPresent()) {
        return leftoverMessage + "; " + obstacle.get();
      }
      Deque<Op> pendingRemovals = new ArrayDeque<>(keys.deleteOps());
      placeholders.clientFacingServers().forEach(server -> removeAt(server, pendingRemovals));
      return pendingRemovals.isEmpty()
          ? "removed the %,d keys of this run".formatted(keys.deleteOps().size())
          : leftoverMessage + ": no server deleted " + pendingRemovals.getFirst().key();
    }

    /**
     * Deletes keys until the server refuses one. The rest stay pending for the next server, which
     * may be the leader.
     */
    private void removeAt(ServerLocation server, Deque<Op> pendingRemovals) {
      if (pendingRemovals.isEmpty()) {
        return;
      }
      try (StoreTrialClient client = StoreTrialClient.open(placeholders, server, keys.prefix())) {
        while (!pendingRemovals.isEmpty()) {
          Op.Type outcome = client.perform(pendingRemovals.getFirst()).completion().type();
          if (outcome != Op.Type.OK) {
            break;
          }
          pendingRemovals.removeFirst();
        }
      } catch (ClusterFailed e) {
        // The client program has failed; the caller reports which keys remain.
      }
    }
  }
}
