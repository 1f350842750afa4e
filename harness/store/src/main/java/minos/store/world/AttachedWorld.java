package minos.store.world;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capabilities;
import minos.cluster.Capability;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.host.cluster.ServerLocation;
import minos.store.description.Attachment;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.time.Time;

/** Connects to already running servers, without controlling them. */
public final class AttachedWorld implements StoreWorld {
  @Override
  public World world() {
    return World.ATTACH;
  }

  @Override
  public boolean canRun(StoreDescription store) {
    return store.attachment().orElse(null) instanceof Attachment.Addresses;
  }

  @Override
  public String neededKeys() {
    return "'attach' with addresses";
  }

  /** Never, since the faults of one run would affect the other runs. */
  @Override
  public boolean canRunInParallel(StoreDescription store) {
    return false;
  }

  @Override
  public Map<Capability, String> unavailableFaults(Optional<StoreDescription> store) {
    return Capabilities.allMissingExcept(
        /* available= */ List.of(),
        "Minos only connects to attached servers; define it in 'faults', or name their machines"
            + " with --hosts");
  }

  @Override
  public PreparedServers prepare(StoreDescription store, Setup setup, Time time) {
    List<ServerLocation> locations = locations(store, setup);
    return new PreparedServers(
        new AttachedServers(locations),
        new ClusterPlaceholders(
            store, /* asSeenByPeers= */ locations, /* asSeenFromMinos= */ locations),
        Upgrade.NONE);
  }

  static List<ServerLocation> locations(StoreDescription store, Setup setup) {
    List<ServerLocation> locations = new ArrayList<>();
    for (String node : setup.nodes()) {
      RoleDescription role = store.roleOf(node);
      Attachment.Addresses addresses =
          (Attachment.Addresses) role.startup().attached().orElseThrow();
      Attachment.Address address = addresses.all().get(role.numberInRole(node) - 1);
      Map<String, Integer> ports = role.portNumbers(node, address.port());
      // The address's port replaces the number of the first port that the description declares.
      ports.put(role.server().ports().getFirst().name(), address.port());

      locations.add(role.location(node, address.host(), /* data= */ Path.of("/"), ports));
    }
    return locations;
  }
}
