package minos.docker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.StartProgress;
import minos.docker.node.ContainerLayout;
import minos.docker.node.NodeShell;
import minos.local.CommandResult;
import minos.time.Polling;
import minos.time.Time;

/** A cluster of servers that say their name to whoever connects; perl is in every Debian image. */
final class GreetingServers {
  static final int PORT = 7000;

  private static final String SERVER =
      """
      use Socket; $| = 1; $SIG{TERM} = sub { print "ends\\n"; exit 0 };
      socket(my $s, PF_INET, SOCK_STREAM, 0); setsockopt($s, SOL_SOCKET, SO_REUSEADDR, 1);
      bind($s, sockaddr_in(7000, INADDR_ANY)) or die "bind: $!"; listen($s, 9);
      print "up\\n"; open(my $f, '>>', '/data/starts'); print $f "started\\n"; close($f);
      while (accept(my $c, $s)) { my $said = $ENV{SAYS_TIME} ? time : $ENV{NAME};
        send($c, "$said\\n", 0); close($c); }
      """;

  private GreetingServers() {}

  static ContainerSpec spec(String run, boolean keep, String... names) {
    return new ContainerSpec(
        run, Images.BASE, List.of(names).stream().map(GreetingServers::node).toList(), keep);
  }

  static ContainerSpec.NodeSpec node(String name) {
    return node(name, Map.of("NAME", name));
  }

  /**
   * @param environment with {@code SAYS_TIME}, it says the time in seconds instead of its name
   */
  static ContainerSpec.NodeSpec node(String name, Map<String, String> environment) {
    return node(
        name,
        List.of("perl", "-e", SERVER),
        environment,
        List.of(PORT),
        "/data",
        List.of("/data/starts"));
  }

  /** What the server of a node says as soon as it is up. */
  static String answer(Containers cluster, String node) {
    AtomicReference<String> said = new AtomicReference<>("");
    boolean ignored =
        Polling.until(
            Duration.ofSeconds(20),
            () -> {
              said.set(ask(cluster, node));
              return !said.get().isEmpty();
            });
    return said.get();
  }

  /** What the server of a node says within half a second, or nothing. */
  static String ask(Containers cluster, String node) {
    return ask(cluster, node, Duration.ofMillis(500));
  }

  static String ask(Containers cluster, String node, Duration limit) {
    try (Socket socket = new Socket()) {
      socket.connect(cluster.address(node, PORT), (int) limit.toMillis());
      socket.setSoTimeout((int) limit.toMillis());
      String line =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
              .readLine();
      return line == null ? "" : line;
    } catch (IOException e) {
      return "";
    }
  }

  static ContainerSpec.NodeSpec node(
      String name,
      List<String> command,
      Map<String, String> environment,
      List<Integer> ports,
      String dataPath,
      List<String> files) {
    return new ContainerSpec.NodeSpec(
        name,
        command,
        environment,
        ports,
        dataPath,
        files,
        (kind, file) -> false,
        0,
        ContainerSettings.NONE);
  }

  static ContainerSpec.NodeSpec with(
      ContainerSpec.NodeSpec node, int diskMegabytes, ContainerSettings settings) {
    return new ContainerSpec.NodeSpec(
        node.name(),
        node.command(),
        node.environment(),
        node.ports(),
        node.dataPath(),
        node.files(),
        node.layout(),
        diskMegabytes,
        settings);
  }

  static Containers start(Engine engine, ContainerSpec spec, Time time) throws ClusterFailed {
    return start(engine, new NodeShell(engine), spec, time);
  }

  static Containers start(Engine engine, NodeShell shell, ContainerSpec spec, Time time)
      throws ClusterFailed {
    return Containers.create(engine, shell, ContainerLayout.of(spec), time)
        .startAll(StartProgress.NONE);
  }

  /** Runs a bash script in a running node and returns its output. */
  static String run(Containers cluster, String node, String script) throws FaultNotInjected {
    CommandResult result = cluster.node(node).host().run(script);
    if (!result.succeeded()) {
      throw new FaultNotInjected(node + ": " + result.failureMessage());
    }
    return result.output();
  }
}
