package minos.process.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import minos.cluster.Capability;
import minos.cluster.SystemUnderTest.Setup;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.host.syscall.CallKinds;
import minos.host.syscall.Supervisor;
import minos.host.syscall.SupervisorProbe;
import minos.host.syscall.WatchedCalls;
import minos.local.LocalProgram;
import minos.local.ScriptInterpreter;

/** The supervisors of a cluster's servers; none if its faults need none. */
public final class ServerSupervisors implements AutoCloseable {
  /** What plain processes have through their calls on files. */
  public static final Set<Capability> OF_FILES =
      Set.of(
          Capability.POWER_LOSS,
          Capability.TORN_WRITES,
          Capability.DISK_TROUBLE,
          Capability.DISK_SLOW,
          Capability.SYSTEM_CALLS);

  /** What they have through the relay. */
  public static final Set<Capability> OF_LINKS =
      Set.of(
          Capability.PARTITION,
          Capability.REJECT,
          Capability.PACKETS_LOSS,
          Capability.PACKETS_DELAY,
          Capability.PACKETS_NETEM,
          Capability.PACKETS_HALF_OPEN,
          Capability.PACKETS_RATE,
          Capability.HELD_DATA);

  private final Map<String, Supervisor> byNode = new HashMap<>();
  private final boolean watchesFiles;

  ServerSupervisors(
      Setup setup,
      Path folder,
      List<ServerLocation> servers,
      Function<String, ServerPlan> plans,
      BiFunction<ServerLocation, InetSocketAddress, OptionalInt> redirect)
      throws IOException {
    this.watchesFiles =
        !Collections.disjoint(setup.needs(), OF_FILES)
            && SupervisorProbe.here().filesObstacle().isEmpty();
    boolean usesLinks = servers.stream().anyMatch(server -> plans.apply(server.node()).usesLinks());
    boolean needsRelay =
        servers.size() > 1
            && (!Collections.disjoint(setup.needs(), OF_LINKS)
                || setup.deployment().latency().isPresent());
    // Links need no supervisor, but one that is there anyway updates them before each connection.
    boolean redirects =
        (usesLinks ? watchesFiles : needsRelay)
            && SupervisorProbe.here().connectObstacle().isEmpty();
    CallKinds kinds = new CallKinds(setup.deployment().system() + setup.deployment().program());
    for (ServerLocation server : watchesFiles || redirects ? servers : List.<ServerLocation>of()) {
      List<PathMatcher> logs =
          plans.apply(server.node()).logs().apply(server).stream().map(FileGlob::matcher).toList();
      Supervisor.Watch watch =
          new Supervisor.Watch(
              watchesFiles ? calls(setup) : WatchedCalls.NONE,
              redirects ? Optional.of(target -> redirect.apply(server, target)) : Optional.empty(),
              file -> logs.stream().anyMatch(log -> log.matches(file)),
              kinds);
      byNode.put(
          server.node(),
          new Supervisor(server.data(), folder.resolve(server.node() + ".calls"), watch));
    }
  }

  private static WatchedCalls calls(Setup setup) {
    if (setup.needsAny(Capability.DISK_TROUBLE)) {
      return WatchedCalls.ALL_WRITES;
    }
    return setup.needsAny(Capability.SYSTEM_CALLS)
        ? WatchedCalls.DATA_WRITES
        : WatchedCalls.NO_WRITES;
  }

  LocalProgram around(String node, LocalProgram program) throws IOException {
    Supervisor supervisor = byNode.get(node);
    return supervisor == null || ScriptInterpreter.missing(program).isPresent()
        ? program
        : supervisor.around(program);
  }

  Optional<Supervisor> ofFiles(String node) {
    return Optional.ofNullable(byNode.get(node)).filter(any -> watchesFiles);
  }

  void syncAll() {
    try {
      for (Supervisor supervisor : byNode.values()) {
        supervisor.syncAll();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    byNode.values().forEach(Supervisor::close);
  }
}
