package minos.process.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.PowerLossRule;
import minos.cluster.SystemUnderTest.Setup;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.host.syscall.ProcessSupervisor;
import minos.host.syscall.SupervisorProbe;
import minos.host.syscall.SyscallStatistics;
import minos.host.syscall.WatchedCalls;
import minos.local.LocalProgram;
import minos.local.ScriptInterpreter;
import minos.sighting.MarkedFiles;
import minos.sighting.SightingLog;

/**
 * The supervisors of a cluster's servers. Each intercepts one server's system calls, to inject disk
 * faults and to redirect connections to the TCP relay that injects network faults. They are created
 * only if the run's faults need them.
 */
public final class ServerSupervisors implements AutoCloseable {
  /** The faults that are injected into plain processes at their file system calls. */
  public static final Set<Capability> FILE_FAULTS =
      Set.of(
          Capability.POWER_LOSS,
          Capability.TORN_WRITES,
          Capability.DISK_TROUBLE,
          Capability.DISK_SLOW,
          Capability.SYSTEM_CALLS);

  /** The faults that the relay injects. */
  public static final Set<Capability> RELAY_FAULTS =
      Set.of(
          Capability.PARTITION,
          Capability.REJECT,
          Capability.PACKETS_LOSS,
          Capability.PACKETS_DELAY,
          Capability.PACKETS_NETEM,
          Capability.PACKETS_HALF_OPEN,
          Capability.PACKETS_RATE,
          Capability.HELD_DATA);

  /** The errors that snap-confine, sudo and su print when they cannot gain privileges. */
  private static final Pattern PRIVILEGE_ERROR =
      Pattern.compile(
          "(?i)snap-confine|privilege|set-?uid|capabilit|not permitted|\\b(sudo|su|doas):");

  private final Map<Capability, String> unavailableReasons = new EnumMap<>(Capability.class);
  private final Map<String, ProcessSupervisor> supervisorByNode = new HashMap<>();
  private final boolean watchesFiles;
  final SightingLog sightings = new SightingLog();

  ServerSupervisors(
      Setup setup,
      Supervision supervision,
      Path folder,
      List<ServerLocation> servers,
      Function<String, ServerPlan> plans,
      BiFunction<ServerLocation, InetSocketAddress, OptionalInt> redirect)
      throws IOException {
    this.watchesFiles =
        supervision != Supervision.NONE
            && !Collections.disjoint(setup.needs(), FILE_FAULTS)
            && SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty();
    boolean usesRelayPorts =
        servers.stream().anyMatch(server -> plans.apply(server.node()).usesRelayPorts());
    boolean needsRelay =
        servers.size() > 1
            && (!Collections.disjoint(setup.needs(), RELAY_FAULTS)
                || setup.deployment().latency().isPresent());
    // Servers that are given some of the relay's ports may still connect to real ones. If their
    // file calls are intercepted anyway, connect() also opens or closes a relay port just in time.
    boolean needsConnectIntercepted = needsRelay || (usesRelayPorts && watchesFiles);
    boolean shouldRedirect =
        supervision != Supervision.NONE
            && needsConnectIntercepted
            && SupervisorProbe.local().whyCannotRedirectConnections().isEmpty();
    markUnavailableFaults(supervision, usesRelayPorts);
    if (!watchesFiles && !shouldRedirect) {
      return;
    }
    SyscallStatistics callStatistics = new SyscallStatistics();
    for (ServerLocation server : servers) {
      List<PathMatcher> logs =
          plans.apply(server.node()).logs().apply(server).stream().map(FileGlob::matcher).toList();
      Predicate<Path> isDiagnosticLog = file -> logs.stream().anyMatch(log -> log.matches(file));
      ProcessSupervisor.WatchOptions options =
          new ProcessSupervisor.WatchOptions(
              watchesFiles ? callsToWatch(setup) : WatchedCalls.NONE,
              PowerLossRule.fromSettings(setup.settings()),
              supervision == Supervision.WITH_ASYNCHRONOUS_IO,
              shouldRedirect
                  ? Optional.of(target -> redirect.apply(server, target))
                  : Optional.empty(),
              isDiagnosticLog,
              callStatistics);
      supervisorByNode.put(
          server.node(),
          new ProcessSupervisor(
              server.dataFolder(), folder.resolve(server.node() + ".calls"), options));
    }
    supervisorByNode.forEach(
        (node, supervisor) -> supervisor.reportTo(new MarkedFiles(node, sightings)));
  }

  private static WatchedCalls callsToWatch(Setup setup) {
    return setup.needsAny(Capability.DISK_TROUBLE)
        ? WatchedCalls.ALL_WRITES
        : WatchedCalls.DATA_WRITES;
  }

  private void markUnavailableFaults(Supervision supervision, boolean usesRelayPorts) {
    if (supervision == Supervision.WITH_ASYNCHRONOUS_IO) {
      String why =
          "the servers did not start without io_uring or AIO, whose syncs Minos cannot see";
      unavailableReasons.put(Capability.POWER_LOSS, why);
      unavailableReasons.put(Capability.TORN_WRITES, why);
    } else if (supervision == Supervision.NONE) {
      String why =
          "the servers need a set-uid program, as snaps do, so only root can watch their system"
              + " calls";
      FILE_FAULTS.forEach(it -> unavailableReasons.put(it, why));
      if (!usesRelayPorts) {
        RELAY_FAULTS.forEach(it -> unavailableReasons.put(it, why));
      }
    }
  }

  Map<Capability, String> unavailableReasons() {
    return unavailableReasons;
  }

  /** What to try after a failed start; empty if the supervisors cannot have caused the failure. */
  Optional<Supervision> fallbackSupervision(ClusterFailed failure) {
    if (supervisorByNode.values().stream().anyMatch(ProcessSupervisor::hasRefusedAsynchronousIo)) {
      return Optional.of(Supervision.WITH_ASYNCHRONOUS_IO);
    }
    // Unless Minos runs as root, a supervised program cannot gain privileges through set-uid.
    boolean hasWithheldPrivileges =
        !supervisorByNode.isEmpty() && !System.getProperty("user.name").equals("root");
    return hasWithheldPrivileges
            && PRIVILEGE_ERROR.matcher(String.valueOf(failure.getMessage())).find()
        ? Optional.of(Supervision.NONE)
        : Optional.empty();
  }

  LocalProgram prepareLaunch(String node, LocalProgram program) throws IOException {
    ProcessSupervisor supervisor = supervisorByNode.get(node);
    // A script whose interpreter is missing starts unsupervised, so that the error names the cause.
    return supervisor == null || ScriptInterpreter.describeMissingInterpreter(program).isPresent()
        ? program
        : supervisor.prepareLaunch(program);
  }

  Optional<ProcessSupervisor> fileSupervisor(String node) {
    return watchesFiles ? Optional.ofNullable(supervisorByNode.get(node)) : Optional.empty();
  }

  void syncAll() {
    supervisorByNode.keySet().forEach(this::syncAll);
  }

  void syncAll(String node) {
    ProcessSupervisor supervisor = supervisorByNode.get(node);
    try {
      if (supervisor != null) {
        supervisor.syncAll();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    supervisorByNode.values().forEach(ProcessSupervisor::close);
  }
}
