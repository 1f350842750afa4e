package minos.store.world;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.host.clock.VdsoClock;
import minos.host.cluster.ServerLocation;
import minos.host.cluster.ServerPort;
import minos.host.cluster.Servers;
import minos.host.syscall.SupervisorProbe;
import minos.local.LocalProgram;
import minos.process.OrphanProcessKiller;
import minos.process.ProgramSystemUnderTest;
import minos.process.relay.RelayedServers;
import minos.process.relay.ServerPlan;
import minos.process.relay.ServerSupervisors;
import minos.process.relay.Supervision;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.ServerDescription;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.store.request.FileTemplate;
import minos.store.request.PlaceholderValues;
import minos.time.Time;

/**
 * Runs the servers of a described store as processes on this machine, with a relay between them.
 */
public final class ProcessWorld implements StoreWorld {
  private final Supervision supervision;

  public ProcessWorld() {
    this(Supervision.FULL);
  }

  private ProcessWorld(Supervision supervision) {
    this.supervision = supervision;
  }

  @Override
  public World world() {
    return World.PROCESS;
  }

  /** Servers without ports of their own have fixed ones, or share files. */
  @Override
  public boolean canRunInParallel(StoreDescription store) {
    var ports = store.roles().stream().flatMap(role -> role.server().ports().stream()).toList();
    return !ports.isEmpty() && ports.stream().noneMatch(ProcessWorld::hasFixedNumber);
  }

  /**
   * False for an offset from another port: it is fixed only if that port is, which is checked
   * separately.
   */
  private static boolean hasFixedNumber(ServerPort port) {
    boolean hasFixedBase = port.base().isEmpty() || port.base().equals(ServerPort.NODE_NUMBER_BASE);
    return !port.numbersByNode().isEmpty() || (port.number().isPresent() && hasFixedBase);
  }

  @Override
  public Map<Capability, String> unavailableFaults(Optional<StoreDescription> store) {
    Map<Capability, String> missing =
        ProgramSystemUnderTest.unavailableForPrograms(/* system= */ "exec");
    // A described store supports more faults than a program without a description.
    missing.remove(Capability.KILL_FOR_GOOD);
    missing.remove(Capability.DISK_ROT);
    missing.remove(Capability.WIPE_RESTART);
    missing.remove(Capability.HELD_DATA);
    missing.remove(Capability.CLOCK_WALL);
    VdsoClock.whyUnsupported().ifPresent(why -> missing.put(Capability.CLOCK_WALL, why));
    missing.put(Capability.CLOCK_RATE, "the rate of a clock can be changed only in containers");
    // Faults on files work wherever Minos can intercept system calls.
    missing.keySet().removeAll(ServerSupervisors.FILE_FAULTS);
    SupervisorProbe.local()
        .whyCannotWatchFileCalls()
        .ifPresent(why -> ServerSupervisors.FILE_FAULTS.forEach(fault -> missing.put(fault, why)));
    missing.put(Capability.PACKETS_DUPLICATE, "TCP discards duplicates");
    missing.put(
        Capability.PARTITION_CLIENT, "clients connect to the servers directly, not through Minos");
    store
        .flatMap(ProcessWorld::whyCannotRelay)
        .or(RelayedServers::whyUnsupported)
        .ifPresent(why -> ServerSupervisors.RELAY_FAULTS.forEach(fault -> missing.put(fault, why)));
    return missing;
  }

  /** Why the traffic between the servers cannot pass through Minos' relays; empty if it can. */
  private static Optional<String> whyCannotRelay(StoreDescription store) {
    if (store.roles().stream().anyMatch(role -> role.server().usesRelays())) {
      return Optional.empty();
    }
    // The servers are not given the relays' addresses, so Minos must redirect their connections.
    Optional<String> reason =
        store.hasPeers()
            ? SupervisorProbe.local().whyCannotRedirectConnections()
            : Optional.of("its servers do not know one another");
    return reason.map(why -> store.source().file() + " has no {PORT.link}, and " + why);
  }

  @Override
  public List<String> removeLeftovers(List<BrokenOff> abandonedRuns) {
    return OrphanProcessKiller.killOrphans();
  }

  @Override
  public PreparedServers prepare(StoreDescription store, Setup setup, Time time)
      throws ClusterFailed {
    Map<String, StoreVersion> upgraded = new ConcurrentHashMap<>();
    RelayedServers servers =
        RelayedServers.create(
            setup,
            supervision,
            time,
            node -> {
              RoleDescription role = store.roleOf(node);
              ServerDescription server =
                  upgraded.getOrDefault(node, role.initialVersion(node)).server();
              return new ServerPlan(
                  server.ports(),
                  (location, locations) ->
                      prepareLaunch(
                          server,
                          location,
                          new ClusterPlaceholders(store, locations, locations)
                              .valuesForServer(node)),
                  server::logs,
                  server.files()::kindMatcher,
                  server.startTimeout(),
                  server.autoRestarts(),
                  server.usesRelays());
            });
    return new PreparedServers(
        servers,
        new ClusterPlaceholders(store, servers.locations(), servers.locations()),
        /* upgrade= */ upgraded::put);
  }

  @Override
  public Optional<StoreWorld> fallback(Servers failed, ClusterFailed failure) {
    return ((RelayedServers) failed).fallbackSupervision(failure).map(ProcessWorld::new);
  }

  /**
   * Writes the server's template files and returns its command. An existing file is left alone,
   * since some servers keep their state in it.
   */
  private static LocalProgram prepareLaunch(
      ServerDescription server, ServerLocation location, PlaceholderValues values)
      throws IOException {
    for (FileTemplate template : server.files().templates()) {
      Path file = location.dataFolder().resolve(template.target());
      if (!file.startsWith(location.dataFolder())) {
        throw new IOException(
            "only containers can have the file "
                + file
                + "; name one in {data}, or use --in docker");
      }
      if (!Files.exists(file)) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, template.fill(values.asStrings()));
      }
    }
    return server.command(values);
  }

  /**
   * Waiting would break existing descriptions of stores that elect a leader only on the first
   * request.
   */
  @Override
  public boolean waitsForLeader() {
    return false;
  }

  @Override
  public ClusterFailed explainFailure(ClusterFailed failure, StoreDescription store, Setup setup) {
    List<String> program = setup.deployment().program();
    String name = program.isEmpty() ? setup.deployment().system() : String.join(" ", program);
    return new ClusterFailed(
        "the servers of %s did not start: %s".formatted(name, failure.getMessage()), failure);
  }
}
