package minos.systems;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.cluster.SystemUnderTest.Setup;
import minos.docker.ContainerCluster;
import minos.docker.ContainerSettings;
import minos.docker.ContainerSpec;
import minos.docker.ContainerSpec.NodeSpec;
import minos.host.cluster.FileGlob;
import minos.host.cluster.HostServers;
import minos.host.cluster.ServerCluster;
import minos.host.remote.RemoteServers;
import minos.host.remote.ServerLaunch;
import minos.kubernetes.PodSpec;
import minos.kubernetes.Pods;
import minos.local.FileArchives;
import minos.ssh.MachineInstallation;
import minos.ssh.Machines;
import minos.systems.image.HostJavaRuntime;
import minos.systems.image.ImageBuildContext;
import minos.systems.simulated.RaftKvSimulation;
import minos.time.Time;

/** Starts real servers of the reference store: in containers, on machines, or in pods. */
record RaftKvWorlds(Setup setup, Time time) {
  private static final List<Integer> PORTS = List.of(RaftKvAdapter.PORT, RaftKvAdmin.PORT);

  /**
   * Where a server finds its program, and keeps its files.
   *
   * @param eventsFile the event log; outside the data folder, since faults may hit that disk
   */
  private record Layout(List<String> java, String jar, String dataFolder, String eventsFile) {}

  private static final Layout IN_IMAGE =
      new Layout(
          List.of(
              "/opt/java/bin/java",
              "-Xshare:auto",
              "-XX:SharedArchiveFile=/opt/minos/minos-node.jsa"),
          "/opt/minos/minos-node.jar",
          "/data",
          "/opt/minos/events.jsonl");

  private static final Layout ON_MACHINE =
      new Layout(
          List.of("java"),
          "minos-node.jar",
          Machines.DATA_FOLDER + "/store",
          Machines.DATA_FOLDER + "/events.jsonl");

  private static final List<String> JAVA_OPTIONS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Xms64m",
          "-Xmx384m",
          "-Xss512k",
          "-XX:+ExitOnOutOfMemoryError");

  /** Falls back to the machine's own Java if the one that Minos uploaded does not run there. */
  private static final String INSTALL_SCRIPT =
      """
      if runtime/opt/java/bin/java -version; then mkdir -p .minos/bin && ln -s "$PWD/runtime/opt/java/bin/java" .minos/bin
      else java -version || { echo "the machine needs Java 25 or later"; exit 1; }; fi
      """;

  /** The faults that servers on machines or in pods inject themselves. */
  static final Set<Capability> SELF_INJECTED_FAULTS =
      Set.of(
          Capability.POWER_LOSS,
          Capability.TORN_WRITES,
          Capability.CRASH_POINT,
          Capability.DISK_SLOW,
          Capability.DISK_TROUBLE,
          Capability.WIPE_RESTART,
          Capability.MEMBERSHIP,
          Capability.MEMBER_ROLES,
          Capability.LEARNERS,
          Capability.TRANSFER);

  /** The address at which other servers reach a node. */
  static String peerAddress(HostServers<?> servers, String node) {
    String host = servers instanceof Machines ? servers.node(node).host().address() : node;
    return host + ":" + RaftKvAdapter.PORT;
  }

  /** Builds the image if needed. */
  Cluster startInContainers() throws ClusterFailed {
    return ContainerCluster.start(
        setup.deployment().image(),
        engine -> new RaftKvImage(engine, setup.progress()).ensureBuilt(),
        this::containerSpec,
        containers ->
            new RaftKvAdapter(
                containers,
                containers.addresses(RaftKvAdapter.PORT),
                containers.addresses(RaftKvAdmin.PORT),
                time,
                setup),
        time,
        setup.progress());
  }

  private ContainerSpec containerSpec(String image) {
    // Kept servers would outlive Minos, and their watched calls would then fail.
    ContainerSettings settings =
        ContainerSettings.of(
            /* settableClocks= */ false,
            /* watchedCalls= */ setup.needsAny(Capability.SYSTEM_CALLS) && !setup.keep());
    List<NodeSpec> nodes =
        setup.nodes().stream()
            .map(node ->
                new NodeSpec(
                    node,
                    RaftKvAdapter.hasClockFaults(setup)
                        ? ContainerSpec.withClocks(commandInImage(node))
                        : commandInImage(node),
                    /* environment= */ Map.of(),
                    PORTS,
                    IN_IMAGE.dataFolder(),
                    List.of(IN_IMAGE.eventsFile()),
                    RaftKvWorlds::matchesFileKind,
                    /* diskMegabytes= */ 0,
                    settings))
            .toList();
    return new ContainerSpec(setup.run(), image, nodes, setup.keep());
  }

  Cluster startInPods() throws ClusterFailed {
    String image =
        setup.deployment().image().isEmpty() ? RaftKvImage.NAME : setup.deployment().image();
    return startCluster(
        Pods.create(
            setup.nodes().stream()
                .map(node ->
                    new PodSpec(
                        node,
                        image,
                        PORTS,
                        List.of(IN_IMAGE.dataFolder()),
                        /* hostNames= */ List.of(),
                        /* user= */ "",
                        /* workingFolder= */ ""))
                .toList(),
            (node, addresses) -> launchSpec(IN_IMAGE, commandInImage(node)),
            time,
            setup.progress()));
  }

  Cluster startOnMachines() throws ClusterFailed {
    Machines machines =
        Machines.connect(setup.nodes(), setup.deployment().hosts(), time, setup.progress());
    try {
      machines.install(
          new MachineInstallation(
              "raft-kv",
              ImageBuildContext.fingerprint(),
              RaftKvWorlds::pack,
              /* privatePacker= */ Optional.empty(),
              INSTALL_SCRIPT),
          setup.nodes(),
          /* refusesRoot= */ false,
          setup.progress());
      for (String node : setup.nodes()) {
        machines.requireFreePorts(node, PORTS);
        List<String> command = command(ON_MACHINE, node, other -> peerAddress(machines, other));
        machines.configure(node, launchSpec(ON_MACHINE, command), /* refusesRoot= */ false);
      }
    } catch (FaultNotInjected | IOException e) {
      machines.close();
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
    return startCluster(machines);
  }

  private static void pack(Path archive) throws IOException {
    Path folder = Files.createDirectory(archive.resolveSibling("raft-kv"));
    ImageBuildContext.write(
        folder,
        new HostJavaRuntime(
            Path.of(System.getProperty("java.home")), /* copiesLibraries= */ false));
    FileArchives.pack(folder, List.of("minos-node.jar", "runtime"), archive);
  }

  private Cluster startCluster(RemoteServers<?> servers) throws ClusterFailed {
    Map<String, InetSocketAddress> clientAddresses = new TreeMap<>();
    Map<String, InetSocketAddress> adminAddresses = new TreeMap<>();
    try {
      for (String node : setup.nodes()) {
        clientAddresses.put(node, servers.address(node, RaftKvAdapter.PORT));
        adminAddresses.put(node, servers.address(node, RaftKvAdmin.PORT));
      }
      servers.start(setup.nodes(), setup.progress());
    } catch (ClusterFailed e) {
      servers.close();
      throw e;
    }
    return ServerCluster.start(
        servers,
        () -> new RaftKvAdapter(servers, clientAddresses, adminAddresses, time, setup),
        time,
        setup.progress());
  }

  private static ServerLaunch launchSpec(Layout layout, List<String> command) {
    return new ServerLaunch(
        /* prelude= */ "",
        command,
        /* environment= */ Map.of(),
        /* files= */ List.of(),
        Path.of(layout.dataFolder()),
        List.of(new FileGlob(layout.eventsFile())),
        RaftKvWorlds::matchesFileKind);
  }

  private static boolean matchesFileKind(StoredFiles.Kind kind, String file) {
    return switch (kind) {
      case LOG -> file.startsWith("log-");
      case SNAPSHOT -> file.equals("raft.snapshot");
    };
  }

  private List<String> commandInImage(String node) {
    return command(IN_IMAGE, node, other -> other + ":" + RaftKvAdapter.PORT);
  }

  private List<String> command(Layout layout, String node, UnaryOperator<String> address) {
    String peers =
        setup.nodes().stream()
            .map(each -> each + "=" + address.apply(each))
            .collect(Collectors.joining(","));
    List<String> arguments = new ArrayList<>(layout.java());
    arguments.addAll(JAVA_OPTIONS);
    arguments.addAll(List.of("-jar", layout.jar(), "--id", node, "--peers", peers));
    arguments.addAll(
        List.of("--data", layout.dataFolder(), "--admin", "0.0.0.0:" + RaftKvAdmin.PORT));
    arguments.addAll(
        List.of("--events", layout.eventsFile(), "--seed", String.valueOf(setup.seed())));
    setup.deployment().flaws().forEach(flaw -> arguments.addAll(List.of("--flaw", flaw)));
    arguments.addAll(faultOptions(setup));
    return arguments;
  }

  /** Options that the faults of this run need. */
  private static List<String> faultOptions(Setup setup) {
    List<String> arguments = new ArrayList<>();
    if (RaftKvAdapter.needsFaultCommands(setup)) {
      arguments.addAll(List.of("--sabotage", "obeyed")); // accept commands that inject faults
    }
    if (RaftKvAdapter.mayLosePower(setup)) {
      boolean torn = setup.needsAny(Capability.TORN_WRITES);
      arguments.addAll(List.of("--disk", torn ? "torn" : "volatile"));
    }
    if (RaftKvAdapter.hasClockFaults(setup)) {
      long toleratedDriftPercent = Math.round(RaftKvSimulation.TOLERATED_CLOCK_DRIFT * 100);
      arguments.addAll(List.of("--lease-reads", String.valueOf(toleratedDriftPercent)));
    }
    if (setup.needsAny(
        Capability.CRASH_POINT,
        Capability.DISK_SLOW,
        Capability.DISK_TROUBLE,
        Capability.DISK_ROT,
        Capability.SYSTEM_CALLS)) {
      // Small limits, so that the faults also hit snapshots and new log segments.
      arguments.addAll(List.of("--snapshot-after", "1k", "--keep-log", "1k", "--segment", "64k"));
    }
    return arguments;
  }
}
