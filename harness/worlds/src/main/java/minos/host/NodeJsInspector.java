package minos.host;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.json.JsonTrees;
import minos.time.Polling;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the stack of a Node.js server through its debugger, since a server that listens for SIGINT
 * turns {@code --trace-sigint} off.
 */
final class NodeJsInspector implements WebSocket.Listener {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Pattern ADDRESS = Pattern.compile("ws://127\\.0\\.0\\.1:\\d+/[\\w-]{36}");

  private final StringBuilder message = new StringBuilder();
  private final Map<String, String> scriptsById = new HashMap<>();
  private final CompletableFuture<String> stack = new CompletableFuture<>();

  private NodeJsInspector() {}

  /**
   * Opens the debugger, reads the stack, and kills the server: all debuggers want the same port.
   *
   * @return empty if the debugger did not open; the server then still runs
   */
  static synchronized Optional<String> stackOf(long pid, Supplier<String> output) {
    int earlierLength = output.get().length();
    Supplier<Optional<String>> address =
        () ->
            ADDRESS
                .matcher(output.get())
                .results()
                .filter(match -> match.start() >= earlierLength)
                .map(MatchResult::group)
                .findFirst();
    boolean isOpen =
        sharesNetwork(pid)
            && StackDumper.signal(pid, "USR1")
            && Polling.until(TIMEOUT, () -> address.get().isPresent());
    if (!isOpen) {
      return Optional.empty();
    }
    HttpClient client = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
    try {
      return address.get().map(uri -> new NodeJsInspector().pause(client, URI.create(uri)));
    } finally {
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
      client.shutdownNow();
      boolean unused = Polling.until(TIMEOUT, () -> ProcessHandle.of(pid).isEmpty());
    }
  }

  /** The loopback address of a container is not that of Minos. */
  private static boolean sharesNetwork(long pid) {
    try {
      return Files.isSameFile(Path.of("/proc/self/ns/net"), Path.of("/proc/" + pid + "/ns/net"));
    } catch (IOException e) {
      return false;
    }
  }

  private String pause(HttpClient client, URI address) {
    return client
        .newWebSocketBuilder()
        .connectTimeout(TIMEOUT.multipliedBy(5))
        .buildAsync(address, this)
        .thenCompose(socket -> socket.sendText("{\"id\":1,\"method\":\"Debugger.enable\"}", true))
        .thenCompose(socket -> socket.sendText("{\"id\":2,\"method\":\"Debugger.pause\"}", true))
        .thenCompose(socket ->
            stack.completeOnTimeout(
                "Node.js ran no JavaScript", TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
        .exceptionally(e -> "the debugger of Node.js did not answer: " + e.getMessage())
        .join();
  }

  @Override
  public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
    message.append(part);
    if (isLast) {
      JsonTrees.tryParse(message.toString()).ifPresent(this::onEvent);
      message.setLength(0);
    }
    socket.request(1);
    return null;
  }

  private void onEvent(JsonNode event) {
    JsonNode details = event.path("params");
    switch (event.path("method").asString("")) {
      case "Debugger.scriptParsed" ->
          scriptsById.put(details.path("scriptId").asString(""), details.path("url").asString(""));
      case "Debugger.paused" ->
          stack.complete(
              details
                  .path("callFrames")
                  .valueStream()
                  .map(this::format)
                  .collect(Collectors.joining("\n", "Node.js was running:\n", "")));
      default -> {}
    }
  }

  /** Formats a frame as Node.js does; its debugger counts lines and columns from 0. */
  private String format(JsonNode frame) {
    String function = frame.path("functionName").asString("");
    JsonNode location = frame.path("location");
    return "    at %s (%s:%d:%d)"
        .formatted(
            function.isEmpty() ? "<anonymous>" : function,
            scriptsById.get(location.path("scriptId").asString("")),
            location.path("lineNumber").asInt(0) + 1,
            location.path("columnNumber").asInt(0) + 1);
  }
}
