package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.Evidence;
import minos.cluster.Grudge;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.docker.Images;
import minos.history.Op;
import minos.local.LocalProgram;
import minos.testcontainers.ContainerStore;
import minos.testcontainers.NodeAddress;
import minos.time.Polling;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import tools.jackson.databind.ObjectMapper;

@NeedsEngine
@DisplayName("A store in the containers of a test")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ContainerStoreTest {
  /** Registers in files, one request for each connection. The nodes do not replicate them. */
  private static final String SERVER =
      """
      use IO::Socket::INET;
      $SIG{PIPE} = 'IGNORE';
      $s = IO::Socket::INET->new(LocalPort => 7000, Listen => 50, ReuseAddr => 1);
      while ($c = $s->accept) {
        ($key, $value) = split " ", <$c>;
        if (length $value) { open F, ">", "/tmp/new"; print F $value; close F; rename "/tmp/new", "/tmp/$key" }
        print $c (open(F, "/tmp/$key") ? <F> : "none"), "\\n";
        close $c;
      }
      """;

  private static final String RUN = "adopted-" + ProcessHandle.current().pid();

  @TempDir private Path results = Path.of(".");

  private final RealTime time = new RealTime();
  private final Network network = Network.newNetwork();
  private final List<GenericContainer<?>> nodes =
      Stream.<GenericContainer<?>>generate(this::node).limit(2).toList();

  private GenericContainer<?> node() {
    GenericContainer<?> node = new GenericContainer<>(Images.BASE);
    node.setNetwork(network);
    node.setCommand("perl", "-e", SERVER);
    return node;
  }

  @AfterEach
  void removes_the_containers() {
    nodes.forEach(GenericContainer::stop);
    network.close();
  }

  @Test
  void has_its_violation_found_and_the_containers_that_Minos_started_are_removed()
      throws Exception {
    EmbeddedCommandLine.Result result = run(store(), "--faults", "none", "--time", "2s");

    assertEquals(ExitCode.INVALID, result.exitCode(), result.text());
    assertTrue(result.text().contains("fits no order"), result.text());
    assertTrue(nodes.stream().allMatch(node -> node.getContainerId() == null));
  }

  @Test
  void starts_a_dependency_of_all_nodes_once_and_stops_it_unless_it_was_running() throws Exception {
    try (GenericContainer<?> idle = node();
        GenericContainer<?> running = node()) {
      AtomicInteger created = new AtomicInteger();
      idle.withCreateContainerCmdModifier(command -> created.incrementAndGet());
      running.start();
      nodes.forEach(node -> node.dependsOn(idle, running));

      start(store()).close();

      assertEquals(1, created.get());
      assertNull(idle.getContainerId());
      assertTrue(running.isRunning());
    }
  }

  @Test
  void leaves_no_node_running_if_another_fails_to_start() {
    AtomicInteger created = new AtomicInteger();
    nodes
        .getFirst()
        .withCreateContainerCmdModifier(command -> {
          throw new IllegalStateException("no such node");
        });
    nodes
        .getLast()
        .withCreateContainerCmdModifier(command -> {
          Polling.pause(Duration.ofSeconds(2));
          created.incrementAndGet();
        });

    assertThrows(ClusterFailed.class, () -> start(store()));

    assertEquals(1, created.get(), "a start is still under way");
    assertNull(nodes.getLast().getContainerId());
  }

  @Test
  void keeps_addresses_and_partitions_over_restarts_and_is_left_running_without_faults()
      throws Exception {
    nodes.forEach(GenericContainer::start);

    List<String> addresses = addresses();

    try (Cluster cluster = start(store())) {
      assertEquals(Op.Type.OK, perform(cluster, "write", 7L).type());
      cluster.nodes().getFirst().kill();
      cluster.nodes().getLast().kill();
      cluster.nodes().getLast().start(); // Docker would give it the address of the first
      cluster.nodes().getFirst().start();

      assertEquals(addresses, addresses());
      assertTrue(
          Polling.until(
              Duration.ofSeconds(60),
              () -> Long.valueOf(7).equals(perform(cluster, "read", null).value())));
      Evidence cut = cluster.network().drop(new Grudge(Map.of("n1", Set.of("n2"))));
      assertTrue(
          cut.observations().stream()
              .anyMatch(line -> line.matches("n2 to n1: \\d+ packets dropped")),
          cut::toString);
      cluster.nodes().getLast().pause();
      assertEquals(List.of(), cluster.deaths());
    }

    assertEquals("none\n", askFromLastNode(addresses.getFirst(), 30));
    assertEquals(List.of(), InEngine.of(RUN));
  }

  @Test
  void is_partitioned_in_a_second_network_too() throws Exception {
    nodes.forEach(GenericContainer::start);
    try (Network second = Network.newNetwork()) {
      nodes.forEach(node ->
          DockerClientFactory.lazyClient()
              .connectToNetworkCmd()
              .withNetworkId(second.getId())
              .withContainerId(node.getContainerId())
              .exec());
      List<String> ofFirstNode = addresses().subList(0, 2);

      try (Cluster cluster = start(store())) {
        for (String address : ofFirstNode) {
          assertEquals("none\n", askFromLastNode(address, 30));
        }
        cluster.network().drop(new Grudge(Map.of("n1", Set.of("n2"))));

        for (String address : ofFirstNode) {
          assertEquals("", askFromLastNode(address, 1));
        }
      } finally {
        nodes.forEach(GenericContainer::stop);
      }
    }
  }

  @Test
  void has_tools_that_the_reaper_of_Testcontainers_would_remove() throws Exception {
    List<String> labels =
        List.of(
            "minos.run=" + RUN,
            DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL
                + "="
                + DockerClientFactory.SESSION_ID);

    try (Cluster cluster = start(store())) {
      assertEquals(
          cluster.nodes().size(),
          DockerClientFactory.lazyClient()
              .listContainersCmd()
              .withLabelFilter(labels)
              .exec()
              .size());
    }
  }

  @Test
  void may_be_services_of_a_compose_file_that_survive_a_kill() throws Exception {
    Path plugins = Files.createDirectories(results.resolve("cli-plugins"));
    Optional<Path> program = LocalProgram.find("docker-compose");
    assumeTrue(
        program.isPresent() && LocalProgram.find("docker").isPresent(),
        "it needs docker and docker-compose");
    Files.createSymbolicLink(plugins.resolve("docker-compose"), program.get());
    Map<String, Object> service =
        Map.of(
            "image",
            Images.BASE,
            "init",
            true,
            "command",
            List.of("perl", "-e", SERVER.replace("$", "$$")));
    File file = results.resolve("compose.yaml").toFile();
    new ObjectMapper().writeValue(file, Map.of("services", Map.of("a", service, "b", service)));
    ComposeContainer compose =
        new ComposeContainer(file).withPull(false).withEnv("DOCKER_CONFIG", results.toString());

    String first;
    try (Cluster cluster =
        start(
            withRegisters(
                ContainerStore.of(compose, List.of("a", "b"), ContainerStoreTest::connect)))) {
      first = compose.getContainerByServiceName("a-1").orElseThrow().getContainerId();
      assertEquals(Op.Type.OK, perform(cluster, "write", 7L).type());
      cluster.nodes().getFirst().kill();
      cluster.nodes().getFirst().start();

      assertTrue(
          Polling.until(
              Duration.ofSeconds(60),
              () -> Long.valueOf(7).equals(perform(cluster, "read", null).value())));
    }

    assertEquals(
        List.of(),
        DockerClientFactory.lazyClient()
            .listContainersCmd()
            .withShowAll(true)
            .withIdFilter(List.of(first))
            .exec());
  }

  @Test
  void says_that_it_cannot_read_before_it_starts_anything() {
    EmbeddedCommandLine.Result result = run(ContainerStore.of(nodes, node -> node));

    assertTrue(
        result.text().contains("minos: the ContainerStore cannot read; add .read("), result.text());
  }

  private List<String> addresses() {
    return nodes.stream()
        .flatMap(node ->
            node.getCurrentContainerInfo().getNetworkSettings().getNetworks().values().stream())
        .map(it -> String.valueOf(it.getIpAddress()))
        .toList();
  }

  private ContainerStore<InetSocketAddress> store() {
    return withRegisters(ContainerStore.of(nodes, ContainerStoreTest::connect));
  }

  private Cluster start(SystemUnderTest store) throws ClusterFailed {
    Deployment deployment = new Deployment("testcontainers", World.DOCKER, 2, List.of(), "");
    return store.start(new SystemUnderTest.Setup(RUN, deployment, 1), time);
  }

  private String askFromLastNode(String address, int seconds)
      throws IOException, InterruptedException {
    String ask = "exec 3<>/dev/tcp/%s/7000; echo x >&3; head -1 <&3".formatted(address);
    return nodes
        .getLast()
        .execInContainer("timeout", String.valueOf(seconds), "bash", "-c", ask)
        .getStdout();
  }

  private static InetSocketAddress connect(NodeAddress node) {
    return new InetSocketAddress(node.host(), node.port(7000));
  }

  private static ContainerStore<InetSocketAddress> withRegisters(
      ContainerStore<InetSocketAddress> store) {
    return store
        .read(ContainerStoreTest::send)
        .write((server, key, value) -> send(server, key + " " + value));
  }

  private static @Nullable String send(InetSocketAddress server, String line) throws IOException {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(20_000);
      socket.connect(server, 20_000);
      socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
      String answer =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return answer.equals("none") ? null : answer;
    }
  }

  private Client.Completion perform(Cluster cluster, String f, @Nullable Object value) {
    List<Client.Completion> done = new ArrayList<>();
    try (Client client = cluster.open(0)) {
      client.invoke(new Op(0, 0, 0, Op.Type.INVOKE, f, 1, value, Map.of()), done::add);
      time.runUntil(() -> !done.isEmpty());
    }
    return done.getFirst();
  }

  private EmbeddedCommandLine.Result run(SystemUnderTest store, String... options) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "run", "--system", store.name(), "--seed", "1", "--results", results.toString()));
    arguments.addAll(List.of(options));
    return EmbeddedCommandLine.execute(arguments, InstalledExtensions.withOnlySystem(store));
  }
}
