package minos.store.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import minos.json.JsonTrees;
import minos.text.Base64Text;
import org.apache.hc.core5.io.Closer;

/**
 * The watch of one client. It stays open while the client stays at its server, since most bugs of
 * watches need one that has lived through a fault.
 */
final class EtcdWatch implements AutoCloseable {
  static final String PREFIX = "watched/";

  private static final Duration MOMENT = Duration.ofMillis(20);

  private final EtcdGateway gateway;
  private volatile Optional<OpenWatch> current = Optional.empty();
  private volatile boolean closed;

  /** The last revision that the open watch has returned. */
  private long position;

  /**
   * @param responses the changes in each, as pairs of revision and value
   */
  private record OpenWatch(
      String node, InputStream body, BlockingQueue<List<List<Long>>> responses, Thread reader) {}

  EtcdWatch(EtcdGateway gateway) {
    this.gateway = gateway;
  }

  /**
   * The changes after a revision that have arrived; blocks. None means that the server has none.
   */
  synchronized List<List<Long>> changes(DriverSettings.Server server, long after)
      throws IOException, InterruptedException {
    Optional<OpenWatch> usable =
        current.filter(
            it -> it.node.equals(server.node()) && position == after && it.reader.isAlive());
    // A watch at a paused server is as silent as one without changes.
    boolean expectsSome =
        usable.filter(it -> !it.responses.isEmpty()).isPresent() || hasChanges(server, after);
    OpenWatch watch = usable.isPresent() ? usable.get() : open(server, after);
    List<List<Long>> changes = new ArrayList<>();
    for (List<List<Long>> more =
            watch.responses.poll(
                (expectsSome ? gateway.timeout() : MOMENT).toMillis(), TimeUnit.MILLISECONDS);
        more != null;
        more = watch.responses.poll()) {
      changes.addAll(more);
    }
    if (changes.isEmpty() && expectsSome) {
      throw new IOException(
          "the server has changes after revision " + after + ", but its watch has sent none");
    }
    position = changes.isEmpty() ? after : changes.getLast().getFirst();
    return changes;
  }

  private boolean hasChanges(DriverSettings.Server server, long after) throws IOException {
    EtcdGateway.Answer answer =
        gateway.send(
            server,
            "/v3/kv/range",
            allKeys().put("serializable", true).put("keys_only", true).toString());
    if (!answer.body().has("header")) {
      throw new IOException(EtcdOperationTranslator.error(answer.status(), answer.body()));
    }
    return answer
        .body()
        .path("kvs")
        .valueStream()
        .anyMatch(key -> key.path("mod_revision").asLong() > after);
  }

  private OpenWatch open(DriverSettings.Server server, long after) throws IOException {
    end();
    InputStream body =
        gateway.stream(
            server,
            "/v3/watch",
            JsonTrees.object()
                .set("create_request", allKeys().put("start_revision", after + 1))
                .toString());
    BlockingQueue<List<List<Long>>> responses = new LinkedBlockingQueue<>();
    OpenWatch watch =
        new OpenWatch(
            server.node(), body, responses, Thread.startVirtualThread(() -> read(body, responses)));
    current = Optional.of(watch);
    position = after;
    if (closed) {
      end();
    }
    return watch;
  }

  private static void read(InputStream body, BlockingQueue<List<List<Long>>> responses) {
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode result = JsonTrees.parse(line).path("result");
        if (result.isMissingNode() || result.path("canceled").asBoolean()) {
          return;
        }
        if (result.has("events")) {
          responses.add(
              result
                  .get("events")
                  .valueStream()
                  .map(event -> event.path("kv"))
                  .map(key ->
                      List.of(
                          key.path("mod_revision").asLong(),
                          Long.valueOf(Base64Text.decode(key.path("value").asText()))))
                  .toList());
        }
      }
    } catch (IOException e) { // The next operation opens another watch.
    }
  }

  private ObjectNode allKeys() {
    return EtcdOperationTranslator.range(gateway.prefix() + PREFIX);
  }

  private void end() {
    current.ifPresent(watch -> Closer.closeQuietly(watch.body));
    current = Optional.empty();
  }

  @Override
  public void close() {
    closed = true;
    end();
  }
}
