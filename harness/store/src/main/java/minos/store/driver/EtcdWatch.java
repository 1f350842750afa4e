package minos.store.driver;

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
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An open watch of all keys with a prefix, on one server. Its responses are queued until they are
 * consumed.
 */
final class EtcdWatch implements AutoCloseable {
  private final String prefix;
  private final InputStream body;

  /** Each response is a list of events, in the form that {@link #drain} describes. */
  private final BlockingQueue<List<List<?>>> responses = new LinkedBlockingQueue<>();

  private final Thread reader;
  private final long openedAfterRevision;
  private long lastConsumedRevision;

  /**
   * Opens the watch.
   *
   * @param afterRevision the watch reports only changes after this revision
   * @param notifiesProgress whether to request an immediate progress notification, plus periodic
   *     ones
   * @param extraWatches the number of idle watches to add to the same stream
   */
  EtcdWatch(
      EtcdGateway gateway,
      DriverSettings.Server server,
      String prefix,
      long afterRevision,
      boolean notifiesProgress,
      int extraWatches)
      throws IOException {
    ObjectNode mainWatch =
        EtcdOperationTranslator.prefixRange(prefix)
            .put("start_revision", afterRevision + 1)
            .put("progress_notify", notifiesProgress);
    ObjectNode extraWatch =
        EtcdOperationTranslator.prefixRange(prefix + "unused")
            .put("start_revision", afterRevision + 1);
    this.prefix = prefix;
    this.openedAfterRevision = afterRevision;
    this.lastConsumedRevision = afterRevision;
    String requests =
        createRequest(mainWatch)
            + createRequest(extraWatch).repeat(extraWatches)
            + (notifiesProgress ? "{\"progress_request\": {}}" : "");
    this.body = gateway.stream(server, "/v3/watch", requests);
    this.reader = Thread.startVirtualThread(this::readLoop);
  }

  private static String createRequest(ObjectNode watch) {
    return JsonTrees.newObject().set("create_request", watch).toString();
  }

  /** Whether an event from {@link #drain} is a change rather than a progress notification. */
  static boolean isChange(List<?> event) {
    return event.size() > 1;
  }

  long openedAfterRevision() {
    return openedAfterRevision;
  }

  /** The revision of the last consumed change; initially {@code afterRevision}. */
  long lastConsumedRevision() {
    return lastConsumedRevision;
  }

  /**
   * Whether all responses were consumed and no more will come, as after a compaction or a crash.
   */
  boolean hasEnded() {
    return !reader.isAlive() && responses.isEmpty();
  }

  boolean hasQueuedResponses() {
    return !responses.isEmpty();
  }

  /**
   * Waits for a response, then drains the queue. A change is {@code [revision, value, key]}, with a
   * null value for a deletion. A progress notification is {@code [revision]}.
   */
  List<List<?>> drain(Duration timeout) throws InterruptedException {
    List<List<?>> events = new ArrayList<>();
    for (List<List<?>> response = responses.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        response != null;
        response = responses.poll()) {
      events.addAll(response);
    }
    for (List<?> event : events) {
      if (isChange(event)) {
        lastConsumedRevision = (Long) event.getFirst();
      }
    }
    return events;
  }

  private void readLoop() {
    // Ignore stream-wide progress notifications that arrive before this watch is created.
    boolean isCreated = false;
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode result = JsonTrees.parse(line).path("result");
        // Skip the extra watches. Id 0 is this watch, and -1 means all watches.
        if (result.path("watch_id").asLong(0) > 0) {
          continue;
        }
        if (result.isMissingNode() || result.path("canceled").asBoolean(false)) {
          return;
        }
        if (result.has("events")) {
          responses.add(
              result.get("events").valueStream().<List<?>>map(this::parseChange).toList());
        } else if (result.path("created").asBoolean(false)) {
          isCreated = true;
        } else if (isCreated) {
          List<?> progressNotification = List.of(result.path("header").path("revision").asLong(0));
          responses.add(List.<List<?>>of(progressNotification));
        }
      }
    } catch (IOException | JacksonException e) {
      // The watch has ended; the client's next operation opens a new one.
    }
  }

  private List<?> parseChange(JsonNode event) {
    JsonNode entry = event.path("kv");
    return Arrays.asList(
        entry.path("mod_revision").asLong(0),
        event.path("type").asString("").equals("DELETE")
            ? null
            : EtcdRevisionRequests.parseValue(entry),
        EtcdRevisionRequests.parseKey(entry, prefix));
  }

  @Override
  public void close() {
    Closer.closeQuietly(body);
  }
}
