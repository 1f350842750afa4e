package minos.store.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import minos.check.anomaly.Isolation;
import minos.cluster.StoreChoices;
import minos.history.Op;
import minos.store.description.StoreWorkloads;
import minos.store.http.ConnectionSettings;
import minos.store.parse.StoreDescriptionParser;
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
    List<Op> ops = workloads.names().flatMap(name -> workloads.operations(name).stream()).toList();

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
    try (ScriptedRedisServer server =
            new ScriptedRedisServer(Collections.nCopies(20, ":1").toArray(String[]::new));
        DriverRun run = new DriverRun(StoreProtocol.REDIS, settings(server.address()))) {
      assertEquals(1, run.together(List.of(op)).size());
      return server.commands();
    }
  }

  private static DriverSettings settings(String address) {
    return new DriverSettings(
        List.of(new DriverSettings.Server("n1", address)),
        "",
        "",
        Isolation.STRICT_SERIALIZABLE,
        ConnectionSettings.USUAL,
        PREFIX);
  }
}
