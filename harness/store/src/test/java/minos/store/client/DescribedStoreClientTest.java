package minos.store.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.host.cluster.ServerLocation;
import minos.store.LoopbackHttpServer;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.store.request.RequestSender;
import minos.time.RealTime;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The client of a described store")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DescribedStoreClientTest {
  private static final String WITH_ID = "PUT http://{address}:{client}/{id}?id={request-id}";
  private static final String WITHOUT_ID = "PUT http://{address}:{client}/{id}";

  /** Stands for a response that is lost after the request has arrived. */
  private static final int LOST = 0;

  @TempDir private Path folder;
  private final Deque<Integer> responses = new ArrayDeque<>();
  private final List<String> requests = new ArrayList<>();

  @RegisterExtension final LoopbackHttpServer server = new LoopbackHttpServer(this::answer);

  private void answer(HttpExchange exchange) throws IOException {
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    requests.add(exchange.getRequestURI() + " " + key);
    int status = responses.remove();
    if (status != LOST) {
      exchange.sendResponseHeaders(status, -1);
    }
    exchange.close();
  }

  @Test
  void repeats_a_request_with_the_same_id_at_the_next_server() throws Exception {
    responses.addAll(List.of(LOST, 200));

    assertEquals(Op.Type.OK, write(WITH_ID, Map.of()).type());
    assertEquals(List.of("/n1?id=7 7", "/n2?id=7 7"), requests);
  }

  @Test
  void repeats_a_request_with_an_id_until_a_server_answers() throws Exception {
    responses.addAll(List.of(LOST, LOST, LOST, 200));

    assertEquals(Op.Type.OK, write(WITH_ID, Map.of()).type());
    assertEquals(List.of("/n1?id=7 7", "/n2?id=7 7", "/n1?id=7 7", "/n2?id=7 7"), requests);
  }

  @Test
  void does_not_know_the_outcome_if_only_the_repeated_request_was_refused() throws Exception {
    responses.addAll(List.of(LOST, 409));

    assertEquals(Op.Type.INFO, write(WITH_ID, Map.of()).type());
  }

  @Test
  void does_not_repeat_a_request_that_was_refused() throws Exception {
    responses.add(409);

    assertEquals(Op.Type.FAIL, write(WITH_ID, Map.of()).type());
  }

  @Test
  void does_not_repeat_a_request_without_an_id() throws Exception {
    responses.add(LOST);

    assertEquals(Op.Type.INFO, write(WITHOUT_ID, Map.of()).type());
    assertEquals(1, requests.size());
  }

  @Test
  void continues_at_the_node_that_an_operation_names() throws Exception {
    responses.add(200);

    assertEquals("n2", write(WITHOUT_ID, Map.of(Client.CONTINUE_AT, "n2")).extra().get("node"));
  }

  private Completion write(String request, Map<String, Object> extra) throws Exception {
    String text =
        """
        command: ./store
        ports: [client]
        read: {http: "GET http://{address}:{client}/"}
        write: {http: "%s", headers: ["Idempotency-Key: {request-id}"], fail: 409}
        """
            .formatted(request);
    String file = request.equals(WITH_ID) ? text : text.replace("{request-id}", "none");
    StoreDescription store =
        StoreDescriptionParser.read(Files.writeString(folder.resolve("store.yaml"), file));
    Time time = new RealTime();
    List<Completion> completions = new ArrayList<>();
    try (RequestSender sender = new RequestSender(folder, Optional.empty());
        Client client =
            new DescribedStoreClient(store, List.of(location(1), location(2)), sender, 0, time)) {
      client.invoke(new Op(7, 0, 0, Op.Type.INVOKE, "write", 1L, 5L, extra), completions::add);
      assertTrue(time.await(Duration.ofSeconds(30), () -> !completions.isEmpty()));
    }
    return completions.getFirst();
  }

  private ServerLocation location(int number) {
    Map<String, Integer> ports = Map.of("client", server.address().getPort());
    return new ServerLocation("n" + number, number, "127.0.0.1", folder, ports, Map.of(), Set.of());
  }
}
