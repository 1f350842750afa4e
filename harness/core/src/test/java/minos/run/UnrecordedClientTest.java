package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.time.VirtualTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A side client")
@DisplayNameGeneration(ReplaceUnderscores.class)
class UnrecordedClientTest {
  private static final Invocation READ = new Invocation("read", 1L, null);

  /** Refuses the operations of other processes, like a store with a session for each. */
  private record SessionClient(int process) implements Client {
    @Override
    public void invoke(Op invocation, Consumer<Completion> done) {
      Op.Type type = invocation.process() == process ? Op.Type.OK : Op.Type.FAIL;
      done.accept(new Completion(type, null, Map.of()));
    }

    @Override
    public void close() {}
  }

  @Test
  void sends_operations_as_the_process_that_opened_its_connection() {
    UnrecordedClient.Factory source =
        new UnrecordedClient.Factory(SessionClient::new, new VirtualTime(), Duration.ofSeconds(1));

    try (UnrecordedClient first = source.open();
        UnrecordedClient second = source.open()) {
      for (UnrecordedClient client : List.of(first, second, first)) {
        assertEquals(Op.Type.OK, client.sendAndWait(READ, "n1").type());
      }
    }
  }
}
