package minos.store.request;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import minos.cluster.UnreadableAnswerException;
import minos.store.grpc.GrpcClient;
import minos.store.http.HttpClientPool;
import minos.store.http.TlsSettings;
import minos.time.Polling;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP requests and gRPC calls, and runs client commands.
 *
 * <p>This class never retries a write: the history would not show the retry, and a correct store
 * would look wrong. Its methods block, so they must not run on the event loop.
 */
public final class RequestSender implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  /** The minimum timeout of a client command, to allow for slow-starting runtimes. */
  private static final Duration COMMAND_TIMEOUT_MIN = Duration.ofSeconds(5);

  private static final int REDIRECTS_MAX = 3;

  /** How long a dying server takes to close its remaining sockets. */
  private static final Duration SERVER_EXIT_TIME = Duration.ofMillis(20);

  private final CommandRunner commands;
  private final HttpClientPool http;
  private final ValueVersions versions = new ValueVersions();
  private final Optional<TlsSettings> tls;
  private @Nullable GrpcClient grpc;

  /**
   * Creates a sender without opening any connection.
   *
   * @param folder the working directory of commands
   */
  public RequestSender(Path folder, Optional<TlsSettings> tls) {
    this.commands = new CommandRunner(folder);
    this.http = new HttpClientPool(tls);
    this.tls = tls;
  }

  /**
   * Sends a request once and waits for its result.
   *
   * @param timeout the timeout; commands get at least {@link #COMMAND_TIMEOUT_MIN}
   */
  public RequestResult sendOnce(
      RequestTemplate request, Map<String, String> placeholders, Duration timeout) {
    ExchangeLog unusedLog = new ExchangeLog(/* lengthMax= */ 0);
    return sendOnce(
        request, placeholders, timeout, /* followsRedirect= */ status -> false, unusedLog);
  }

  /**
   * Sends a request and logs it.
   *
   * @param followsRedirect decides whether to follow a redirect with status 301 or 302
   */
  private RequestResult sendOnce(
      RequestTemplate request,
      Map<String, String> placeholders,
      Duration timeout,
      IntPredicate followsRedirect,
      ExchangeLog log) {
    RequestResult result =
        switch (request) {
          case RequestTemplate.Http call -> send(call, placeholders, timeout, followsRedirect, log);
          case RequestTemplate.Grpc call -> send(call, placeholders, timeout, log);
          case RequestTemplate.Command command -> {
            List<String> argv =
                command.argv().stream().map(argument -> argument.fill(placeholders)).toList();
            log.recordCommand(argv);
            yield runCommand(
                argv, timeout.compareTo(COMMAND_TIMEOUT_MIN) > 0 ? timeout : COMMAND_TIMEOUT_MIN);
          }
        };
    return result instanceof RequestResult.Answer answer
        ? answer.from(placeholders.getOrDefault("id", ""))
        : result;
  }

  /**
   * Sends an operation's request, and verifies that the answer is complete.
   *
   * <p>An answer without a length ends at EOF. A kill can thus truncate {@code 123} to {@code 12},
   * or to an empty body that looks like an absent key. Such an answer is trusted only if the server
   * is still up afterwards.
   *
   * <p>After a write, a new connection tests that; after a read, a second read does. The result is
   * always the first answer, since that answer may show a consistency violation.
   */
  public RequestResult sendAndCheckCompleteness(
      RequestDescription description,
      Map<String, String> placeholders,
      Duration timeout,
      ExchangeLog log) {
    // A status that the description lists under ok, fail or absent is an answer, not a redirect.
    IntPredicate followsRedirect = status -> !description.definesStatus(status);
    RequestResult result =
        sendOnce(description.request(), placeholders, timeout, followsRedirect, log);
    if (!(result instanceof RequestResult.Answer answer)) {
      return result;
    }
    log.recordAnswer(answer);
    // Programs such as curl print nothing if the response is cut off in its header.
    boolean isReadWithoutOutput =
        description.request() instanceof RequestTemplate.Command
            && !description.mayChangeState()
            && answer.text().isBlank();
    boolean mayBeCutOff = answer.maybeTruncatedUri().isPresent() || isReadWithoutOutput;
    if (!mayBeCutOff || !description.needsBody(answer)) {
      return result;
    }
    boolean isComplete;
    if (description.mayChangeState()) {
      isComplete = serverStaysUp(answer.maybeTruncatedUri().orElseThrow());
    } else {
      ExchangeLog unusedLog = new ExchangeLog(/* lengthMax= */ 0);
      RequestResult secondRead =
          sendOnce(description.request(), placeholders, timeout, followsRedirect, unusedLog);
      isComplete =
          secondRead instanceof RequestResult.Answer secondAnswer
              && (isReadWithoutOutput
                  ? description.isOkOrAbsent(secondAnswer)
                  : isFirstServerUp(answer, secondAnswer));
    }
    return isComplete
        ? answer
        : new RequestResult.NoAnswer("the response states no length, and may have been cut off");
  }

  /** After redirects, the second answer may come from another server, such as a new leader. */
  private static boolean isFirstServerUp(RequestResult.Answer first, RequestResult.Answer second) {
    return second.maybeTruncatedUri().equals(first.maybeTruncatedUri())
        || serverStaysUp(first.maybeTruncatedUri().orElseThrow());
  }

  private static boolean serverStaysUp(URI server) {
    Polling.pause(SERVER_EXIT_TIME);
    int defaultPort = server.getScheme().equals("https") ? 443 : 80;
    int port = server.getPort() >= 0 ? server.getPort() : defaultPort;
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(server.getHost(), port), (int) CONNECT_TIMEOUT.toMillis());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private RequestResult send(
      RequestTemplate.Http call,
      Map<String, String> placeholders,
      Duration timeout,
      IntPredicate followsRedirect,
      ExchangeLog log) {
    try {
      String url = VersionEscapes.fillUrl(call.url(), placeholders);
      Optional<String> body = call.body().map(it -> VersionEscapes.fillBody(it, placeholders));
      log.recordRequest(call.method(), url, body);
      log.recordConditions(filledHeaders(call.headers(), placeholders));
      URI uri = URI.create(url);
      for (int hops = 0; ; hops++) {
        HttpClientPool.Response response =
            http.send(request(call, uri, body, placeholders), timeout);
        Optional<URI> redirectTarget = redirectTarget(response, uri, followsRedirect);
        if (redirectTarget.isEmpty() || hops == REDIRECTS_MAX) {
          return new RequestResult.Answer(
              response.status(),
              response.text(),
              /* errors= */ "",
              /* maybeTruncatedUri= */ response.hasExplicitEnd()
                  ? Optional.empty()
                  : Optional.of(uri),
              response.headers(),
              /* node= */ "");
        }
        uri = redirectTarget.get();
        log.recordRedirect(
            new RequestResult.Answer(response.status(), response.text(), /* errors= */ ""), uri);
      }
    } catch (IOException | IllegalArgumentException e) {
      return failure(e, timeout);
    }
  }

  private RequestResult send(
      RequestTemplate.Grpc call,
      Map<String, String> placeholders,
      Duration timeout,
      ExchangeLog log) {
    try {
      String server = call.server().fill(placeholders);
      Optional<String> body = call.body().map(it -> VersionEscapes.fillBody(it, placeholders));
      log.recordRequest("gRPC", server + "/" + call.method(), body);
      GrpcClient.Response response =
          grpc()
              .send(
                  new GrpcClient.Call(
                      server,
                      call.method(),
                      call.definition(),
                      filledHeaders(call.headers(), placeholders),
                      body.orElse("{}"),
                      call.mayChangeState()),
                  timeout);
      return new RequestResult.Answer(response.status(), response.json(), response.error());
    } catch (IOException | IllegalArgumentException e) {
      return failure(e, timeout);
    }
  }

  /** Creates the gRPC client lazily, so that other stores do not load its libraries. */
  private synchronized GrpcClient grpc() {
    if (grpc == null) {
      grpc = new GrpcClient(tls);
    }
    return grpc;
  }

  private static RequestResult failure(Exception cause, Duration timeout) {
    return switch (cause) {
      case ConnectException e -> new RequestResult.NotSent(messageOf(e));
      case UnreadableAnswerException e -> new RequestResult.TooLarge(messageOf(e));
      case SocketTimeoutException e -> new RequestResult.NoAnswer(timeoutMessage(timeout));
      default -> new RequestResult.NoAnswer(messageOf(cause));
    };
  }

  static String timeoutMessage(Duration limit) {
    return "no answer within "
        + (limit.toMillisPart() == 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms");
  }

  private static String messageOf(Exception e) {
    String message = e.getMessage();
    return message == null || message.isBlank() ? e.toString() : message;
  }

  private static HttpClientPool.Request request(
      RequestTemplate.Http call, URI uri, Optional<String> body, Map<String, String> placeholders) {
    return new HttpClientPool.Request(
        call.method(),
        uri,
        filledHeaders(call.headersForBody(body.orElse("")), placeholders),
        body);
  }

  /** Fills in the placeholders that headers may have. */
  public static Map<String, String> filledHeaders(
      Map<String, String> headers, Map<String, String> placeholders) {
    if (headers.isEmpty()) {
      return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    }
    Map<String, String> values = new HashMap<>(placeholders);
    values
        .keySet()
        .removeIf(name ->
            !RequestTemplate.HEADER_PLACEHOLDERS.contains(name)
                && !name.startsWith(Placeholders.KEPT_PREFIX));
    values.putIfAbsent(Placeholders.REQUEST_ID, "");
    Map<String, String> filled = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.forEach(
        (name, value) -> filled.put(name, new TextTemplate(value).fillPartially(values).text()));
    return filled;
  }

  /** Returns the target of a redirect that asks for the same request again. */
  private static Optional<URI> redirectTarget(
      HttpClientPool.Response response, URI from, IntPredicate followsRedirect) {
    return switch (response.status()) {
      case 307, 308 -> response.location().map(from::resolve);
      // Require the same path: a different path may point to the result of a completed write.
      case 301, 302 ->
          response
              .location()
              .map(from::resolve)
              .filter(to ->
                  followsRedirect.test(response.status())
                      && from.getPath().equals(to.getPath())
                      && !from.equals(to));
      default -> Optional.empty();
    };
  }

  /** The versions that the reads of all clients of this sender have seen. */
  public ValueVersions versions() {
    return versions;
  }

  /** Runs a command in the folder of the description. */
  public RequestResult runCommand(List<String> argv, Duration timeout) {
    return commands.run(argv, timeout);
  }

  @Override
  public synchronized void close() {
    http.close();
    if (grpc != null) {
      grpc.close();
    }
  }
}
