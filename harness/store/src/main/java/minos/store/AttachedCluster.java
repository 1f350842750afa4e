package minos.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.history.Op;
import minos.host.cluster.ServerCluster;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.StoreAdapter;
import minos.store.client.RunKeys;
import minos.store.description.BuiltInClientDescription;
import minos.store.description.ClusterPlaceholders;
import minos.store.driver.StoreDriver;
import minos.store.world.StoreWorld;
import minos.time.RealTime;
import minos.time.Time;

/** A cluster that outlives the run, which therefore removes its data. */
final class AttachedCluster extends ServerCluster {
  private final ClusterPlaceholders places;
  private final RunKeys keys;

  AttachedCluster(
      StoreWorld.Prepared prepared,
      Supplier<StoreAdapter> adapter,
      RunKeys keys,
      Time time,
      StartProgress progress)
      throws ClusterFailed {
    super(prepared.servers(), adapter, time, progress);
    this.places = prepared.cluster();
    this.keys = keys;
  }

  /** Uses connections of its own, since those of the run may be broken. */
  @Override
  public Optional<String> removeOwnData() {
    Optional<BuiltInClientDescription> builtIn = places.store().clients().driver();
    return Optional.of(builtIn.map(this::removeByPrefix).orElseGet(this::removeByRequests));
  }

  private String removeByPrefix(BuiltInClientDescription client) {
    String data = "the data of this run (" + keys.prefix() + "*)";
    try (StoreDriver driver =
        client.connect(places, places.ofClients(), keys.prefix(), new RealTime())) {
      return driver
          .removeAll()
          .map(why -> "cannot remove " + data + ": " + places.store().source().secrets().mask(why))
          .orElse("removed " + data);
    }
  }

  private String removeByRequests() {
    String remains = "the keys of this run, from %d on, remain".formatted(keys.firstKey());
    if (keys.hasOtherObjects()) {
      return remains + ": only registers can be deleted";
    }
    if (!places.store().clients().operations().contains("delete")) {
      return remains + "; add the operation 'delete' to remove them";
    }
    Optional<String> obstacle = places.store().whyUnconfined(RunKeys.removal(0));
    if (obstacle.isPresent()) {
      return remains + "; " + obstacle.get();
    }
    Deque<Op> left = new ArrayDeque<>(keys.removals());
    places.ofClients().forEach(server -> removeAt(server, left));
    return left.isEmpty()
        ? "removed the %,d keys of this run".formatted(keys.removals().size())
        : remains + ": no server deleted " + left.getFirst().key();
  }

  /** Goes on until the server refuses one; the next may be the leader. */
  private void removeAt(ServerLocation server, Deque<Op> left) {
    if (left.isEmpty()) {
      return;
    }
    try (StoreTrialClient client = StoreTrialClient.of(places, server, keys.prefix())) {
      while (!left.isEmpty() && client.ask(left.getFirst()).completion().type() == Op.Type.OK) {
        left.removeFirst();
      }
    } catch (ClusterFailed e) {
      // The client program has failed; the user hears what remains.
    }
  }
}
