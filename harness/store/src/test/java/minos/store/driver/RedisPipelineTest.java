package minos.store.driver;

import static minos.store.driver.DriverRun.op;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import minos.check.anomaly.Isolation;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.store.http.ConnectionSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Clients that share a connection to Redis")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RedisPipelineTest {
  private static final Op WRITE = op("register", "write", 5L);
  private static final Op SWAP = op("register", "cas", List.of(7L, 8L));

  @Test
  void send_their_requests_before_any_is_answered_and_each_get_their_own_reply() throws Exception {
    List<Op> reads =
        LongStream.range(0, 4)
            .mapToObj(key -> new Op(0, 0, 0, Op.Type.INVOKE, "read", key, null, WRITE.extra()))
            .toList();
    try (ScriptedRedisServer server = new ScriptedRedisServer("", "", "", ":0\r\n:1\r\n:2\r\n:3");
        DriverRun run = new DriverRun(StoreProtocol.REDIS, server.address())) {
      List<Completion> completions = run.together(reads);

      for (int key = 0; key < reads.size(); key++) {
        long position = server.commands().indexOf("GET register:" + key);
        assertEquals(position, completions.get(key).value(), "key " + key);
      }
    }
  }

  @Test
  void send_nothing_into_the_transaction_of_another() throws Exception {
    int swaps = 20;
    List<String> replies = new ArrayList<>();
    List<String> commands = new ArrayList<>();
    for (int each = 0; each < swaps; each++) {
      replies.addAll(List.of("+OK", ":7", "+OK", "+QUEUED", "*1\r\n+OK"));
      commands.addAll(
          List.of("WATCH register:1", "GET register:1", "MULTI", "SET register:1 8", "EXEC"));
    }
    try (ScriptedRedisServer server = new ScriptedRedisServer(replies.toArray(String[]::new));
        DriverRun run = new DriverRun(StoreProtocol.REDIS, server.address())) {
      List<Completion> unused = run.together(Collections.nCopies(swaps, SWAP));

      assertEquals(commands, server.commands());
    }
  }

  @Test
  void take_no_reply_for_their_own_once_another_was_not_understood() throws Exception {
    try (ScriptedRedisServer server = new ScriptedRedisServer("garbage", "+OK");
        RedisConnection connection = connect(server)) {
      assertThrows(IOException.class, () -> connection.perform(WRITE));

      assertThrows(IOException.class, () -> connection.perform(WRITE));
    }
  }

  /** The server would answer QUEUED, which is no error. */
  @Test
  void do_not_write_in_a_transaction_that_another_has_left_open() throws Exception {
    try (ScriptedRedisServer server =
            new ScriptedRedisServer("+OK", "-LOADING data", "+OK", "+QUEUED");
        RedisConnection connection = connect(server)) {
      assertThrows(DefiniteFailureException.class, () -> connection.perform(SWAP));

      assertThrows(IOException.class, () -> connection.perform(WRITE));
    }
  }

  private static RedisConnection connect(ScriptedRedisServer server) throws Exception {
    return RedisConnection.open(
        new DriverSettings.Server("n1", server.address()),
        new DriverSettings(
            List.of(), "", "", Isolation.STRICT_SERIALIZABLE, ConnectionSettings.DEFAULT, ""));
  }
}
