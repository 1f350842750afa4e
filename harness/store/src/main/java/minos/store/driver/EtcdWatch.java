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
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import minos.json.JsonTrees;
import org.apache.hc.core5.io.Closer;

/**
 * An open watch of all keys with a prefix, at one server. Its responses wait until they are taken.
 */
final class EtcdWatch implements AutoCloseable {
  private final String prefix;
  private final InputStream body;
  private final BlockingQueue<List<List<?>>> responses = new LinkedBlockingQueue<>();
  private final Thread reader;
  private final long start;
  private long position;

  /**
   * @param after the revision of the last change that is not wanted
   * @param progress whether to ask for notices of progress: one at once, and the regular ones
   * @param others how many watches of an unused key begin on the same stream
   */
  EtcdWatch(
      EtcdGateway gateway,
      DriverSettings.Server server,
      String prefix,
      long after,
      boolean progress,
      int others)
      throws IOException {
    ObjectNode create =
        EtcdOperationTranslator.range(prefix)
            .put("start_revision", after + 1)
            .put("progress_notify", progress);
    ObjectNode other =
        EtcdOperationTranslator.range(prefix + "unused").put("start_revision", after + 1);
    this.prefix = prefix;
    this.start = after;
    this.position = after;
    this.body =
        gateway.stream(
            server,
            "/v3/watch",
            JsonTrees.object().set("create_request", create)
                + JsonTrees.object().set("create_request", other).toString().repeat(others)
                + (progress ? "{\"progress_request\": {}}" : ""));
    this.reader = Thread.startVirtualThread(this::read);
  }

  long start() {
    return start;
  }

  /** The revision of the last change that was taken, or else the start. */
  long position() {
    return position;
  }

  /** Whether all was taken and nothing more will come, as after a compaction or a crash. */
  boolean hasEnded() {
    return !reader.isAlive() && responses.isEmpty();
  }

  boolean hasResponses() {
    return !responses.isEmpty();
  }

  /**
   * Returns what has arrived, after waiting for the first response: changes as {@code [revision,
   * value, key]}, with null for a deletion, and notices of progress as {@code [revision]}.
   */
  List<List<?>> take(Duration patience) throws InterruptedException {
    List<List<?>> all = new ArrayList<>();
    for (List<List<?>> more = responses.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        more != null;
        more = responses.poll()) {
      all.addAll(more);
    }
    all.stream().filter(it -> it.size() > 1).forEach(change -> position = (Long) change.getFirst());
    return all;
  }

  private void read() {
    // A notice for the whole stream may come before this watch is created, and does not cover it.
    boolean isCreated = false;
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode result = JsonTrees.parse(line).path("result");
        // The first watch of a stream has the id 0, and a notice for all of them has -1.
        if (result.path("watch_id").asLong() > 0) {
          continue;
        }
        if (result.isMissingNode() || result.path("canceled").asBoolean()) {
          return;
        }
        if (result.has("events")) {
          responses.add(result.get("events").valueStream().<List<?>>map(this::change).toList());
        } else if (result.path("created").asBoolean()) {
          isCreated = true;
        } else if (isCreated) {
          responses.add(List.of(List.of(result.path("header").path("revision").asLong())));
        }
      }
    } catch (IOException e) {
      // The next operation opens another watch.
    }
  }

  private List<?> change(JsonNode event) {
    JsonNode entry = event.path("kv");
    return Arrays.asList(
        entry.path("mod_revision").asLong(),
        event.path("type").asText().equals("DELETE") ? null : EtcdRevisionRequests.value(entry),
        EtcdRevisionRequests.key(entry, prefix));
  }

  @Override
  public void close() {
    Closer.closeQuietly(body);
  }
}
