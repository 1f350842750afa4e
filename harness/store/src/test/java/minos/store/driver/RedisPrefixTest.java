package minos.store.driver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import minos.check.anomaly.Isolation;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.StoreChoices;
import minos.history.Op;
import minos.store.description.StoreWorkloads;
import minos.store.http.ConnectionSettings;
import minos.store.parse.StoreDescriptionParser;
import minos.time.RealTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The client of an attached Redis")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RedisPrefixTest {
  private static final String PREFIX = "minos_7_";

  @Test
  void uses_only_keys_with_the_prefix_in_every_workload() throws Exception {
    StoreWorkloads workloads =
        new StoreWorkloads(
            StoreDescriptionParser.read(
                "store.yaml",
                "attach: ['127.0.0.1:1']\nclient: {redis: '{address}:{client}'}",
                Path.of("."),
                StoreChoices.NONE));
    List<Op> ops =
        workloads.runnableNames().flatMap(name -> workloads.sampleOps(name).stream()).toList();

    assertFalse(ops.isEmpty());
    for (Op op : ops) {
      List<String> commands = commands(op);

      assertFalse(commands.isEmpty(), op::toString);
      for (String command : commands) {
        assertTrue(command.matches("MULTI|EXEC|DISCARD|[A-Z]+ " + PREFIX + ".*"), command);
      }
    }
  }

  private static List<String> commands(Op op) throws Exception {
    List<String> commands = new CopyOnWriteArrayList<>();
    List<Completion> ended = new ArrayList<>();
    RealTime time = new RealTime();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        StoreDriver driver =
            StoreProtocol.REDIS.driver(settings("127.0.0.1:" + server.getLocalPort()), time);
        Client client = driver.open(0)) {
      Thread.ofVirtual().start(() -> answerEachWithOne(server, commands));
      client.invoke(op, ended::add);
      assertTrue(time.await(Duration.ofSeconds(10), () -> !ended.isEmpty()));
      return commands.stream().filter(command -> !command.equals("ROLE")).toList();
    }
  }

  private static void answerEachWithOne(ServerSocket server, List<String> commands) {
    try (Socket socket = server.accept()) {
      var in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      for (String count = in.readLine(); count != null; count = in.readLine()) {
        // Each word follows a line with its length.
        String command =
            in.lines()
                .limit(2 * Long.parseLong(count.substring(1)))
                .filter(line -> !line.startsWith("$"))
                .collect(Collectors.joining(" "));
        commands.add(command);
        String answer = command.equals("ROLE") ? "*1\r\n$6\r\nmaster\r\n" : ":1\r\n";
        socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // The client has closed the connection.
    }
  }

  private static DriverSettings settings(String address) {
    return new DriverSettings(
        List.of(new DriverSettings.Server("n1", address)),
        "",
        "",
        Isolation.STRICT_SERIALIZABLE,
        ConnectionSettings.DEFAULT,
        PREFIX);
  }
}
