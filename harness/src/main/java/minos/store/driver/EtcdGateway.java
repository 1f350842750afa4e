package minos.store.driver;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the JSON gateways of etcd, and logs in before if there is a user. Thread-safe.
 */
final class EtcdGateway implements AutoCloseable {
  private static final Duration CONNECT_LIMIT = Duration.ofMillis(500);
  private static final Duration CALL_LIMIT = Duration.ofSeconds(2);
  private static final int OK = 200;

  private final String user;
  private final String password;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(CONNECT_LIMIT)
          .build();

  /** By the node that gave it. Logins are shared, since each takes etcd a tenth of a second. */
  private final Map<String, CompletableFuture<String>> tokens = new ConcurrentHashMap<>();

  /**
   * @param body missing if it is no JSON
   */
  record Answer(int status, JsonNode body) {}

  /** The login failed, so the request was not sent. */
  static final class LoginFailure extends RuntimeException {
    LoginFailure(String why) {
      super("login failed: " + why);
    }
  }

  /**
   * @param user empty if the store asks for none
   */
  EtcdGateway(String user, String password) {
    this.user = user;
    this.password = password;
  }

  CompletableFuture<Answer> send(DriverSettings.Server server, String path, String body) {
    if (user.isEmpty()) {
      return post(server, path, body, "");
    }
    CompletableFuture<String> token = tokens.computeIfAbsent(server.node(), node -> logIn(server));
    return token
        .thenCompose(it -> post(server, path, body, it))
        .whenComplete((answer, failure) -> {
          // Tokens expire, and a restarted server has forgotten them.
          if (answer == null || answer.status() != OK) {
            tokens.remove(server.node(), token);
          }
        });
  }

  private CompletableFuture<String> logIn(DriverSettings.Server server) {
    String login = JSON.createObjectNode().put("name", user).put("password", password).toString();
    return post(server, "/v3/auth/authenticate", login, "")
        .handle((answer, failure) -> {
          if (answer == null) {
            throw new LoginFailure(cause(failure).toString());
          }
          String error = EtcdOperationTranslator.error(answer.status(), answer.body());
          if (!answer.body().has("token") && !error.contains("authentication is not enabled")) {
            throw new LoginFailure(error);
          }
          return answer.body().path("token").asText();
        });
  }

  private CompletableFuture<Answer> post(
      DriverSettings.Server server, String path, String body, String token) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server.address() + path))
            .timeout(CALL_LIMIT)
            .header("Content-Type", "application/json") // Some stores with this protocol need it.
            .POST(BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", token);
    }
    return http.sendAsync(request.build(), BodyHandlers.ofString())
        .thenApply(response -> new Answer(response.statusCode(), json(response.body())));
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return JSON.missingNode();
    }
  }

  /** What made a request fail, without the wrapper of its future. */
  static Throwable cause(@Nullable Throwable failure) {
    return Objects.requireNonNull(
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
