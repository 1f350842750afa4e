package minos.store.driver;

import static minos.json.JsonTrees.JSON;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import minos.json.JsonTrees;
import minos.store.http.HttpClientPool;
import tools.jackson.databind.JsonNode;

/**
 * Sends requests to the JSON gateways of etcd, and logs in first if a user is configured. Its
 * methods block; thread-safe.
 */
final class EtcdGateway implements AutoCloseable {

  private static final int OK = 200;
  private static final String NO_TOKEN = "";

  private final DriverSettings settings;
  private final HttpClientPool http;

  /**
   * The auth tokens, by the node that issued them. Clients share logins, since etcd needs a tenth
   * of a second for each.
   */
  private final Map<String, CompletableFuture<String>> tokens = new ConcurrentHashMap<>();

  /**
   * A response of the gateway.
   *
   * @param body Jackson's {@code MissingNode} if the response is not JSON
   */
  record Answer(int status, JsonNode body) {
    /** Formats the error. etcd 3.6 gives the reason only as {@code message}. */
    String error() {
      String why = body.path("error").asString(body.path("message").asString("no reason"));
      return "HTTP " + status + ": " + why;
    }
  }

  EtcdGateway(DriverSettings settings) {
    this.settings = settings;
    this.http = new HttpClientPool(settings.connection().tls());
  }

  /** The prefix of all keys; empty unless the store also holds other data. */
  String prefix() {
    return settings.prefix();
  }

  void deleteKeysWithPrefix(DriverSettings.Server server) throws IOException {
    Answer answer =
        send(
            server, "/v3/kv/deleterange", EtcdOperationTranslator.prefixRange(prefix()).toString());
    if (answer.status() != OK) {
      throw new IOException(answer.error());
    }
  }

  Duration timeout() {
    return settings.timeout();
  }

  /** Sends a streaming request, with the server's cached auth token, if any; never logs in. */
  InputStream stream(DriverSettings.Server server, String path, String body) throws IOException {
    String token =
        Optional.ofNullable(tokens.get(server.node()))
            .map(login -> login.exceptionally(failure -> NO_TOKEN).join())
            .orElse(NO_TOKEN);
    return http.stream(request(server, path, body, token), timeout());
  }

  /**
   * Sends a request and returns the response body; throws the server's error if the request fails.
   */
  JsonNode call(DriverSettings.Server server, String path, JsonNode request) throws IOException {
    Answer answer = send(server, path, request.toString());
    boolean succeeded = answer.body().has("header"); // Errors have no header.
    if (!succeeded) {
      throw new IOException(answer.error());
    }
    return answer.body();
  }

  /**
   * Sends a request, after logging in if necessary.
   *
   * @throws ConnectException if the request was not sent, for example after a failed login
   */
  Answer send(DriverSettings.Server server, String path, String body) throws IOException {
    if (settings.user().isEmpty()) {
      return post(server, path, body, NO_TOKEN);
    }
    CompletableFuture<String> newToken = new CompletableFuture<>();
    CompletableFuture<String> cachedToken = tokens.putIfAbsent(server.node(), newToken);
    CompletableFuture<String> token = Objects.requireNonNullElse(cachedToken, newToken);
    boolean keepsToken = false;
    try {
      if (cachedToken == null) {
        logIn(server, newToken);
      }
      Answer answer = post(server, path, body, token.join());
      keepsToken = answer.status() == OK;
      return answer;
    } catch (CompletionException e) {
      throw (ConnectException)
          new ConnectException("login failed: " + Objects.requireNonNull(e.getCause()).getMessage())
              .initCause(e);
    } finally {
      // Log in again next time: tokens expire, and a restarted server has forgotten them.
      if (!keepsToken) {
        tokens.remove(server.node(), token);
      }
    }
  }

  private void logIn(DriverSettings.Server server, CompletableFuture<String> token) {
    String login =
        JSON.createObjectNode()
            .put("name", settings.user())
            .put("password", settings.password())
            .toString();
    try {
      Answer answer = post(server, "/v3/auth/authenticate", login, NO_TOKEN);
      String error = answer.error();
      if (!answer.body().has("token") && !error.contains("authentication is not enabled")) {
        throw new IOException(error);
      }
      token.complete(answer.body().path("token").asString(""));
    } catch (IOException e) {
      token.completeExceptionally(e);
    }
  }

  private Answer post(DriverSettings.Server server, String path, String body, String token)
      throws IOException {
    HttpClientPool.Response response = http.send(request(server, path, body, token), timeout());
    JsonNode json = JsonTrees.tryParse(response.text()).orElse(JSON.missingNode());
    if (json.isMissingNode() && !response.hasExplicitEnd() && response.status() == OK) {
      throw new IOException("the response states no length, and may have been cut off");
    }
    return new Answer(response.status(), json);
  }

  private static HttpClientPool.Request request(
      DriverSettings.Server server, String path, String body, String token) {
    // Some etcd-compatible stores need the content type.
    Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
    if (!token.isEmpty()) {
      headers.put("Authorization", token);
    }
    return new HttpClientPool.Request(
        "POST", URI.create(server.address() + path), headers, Optional.of(body));
  }

  @Override
  public void close() {
    http.close();
  }
}
