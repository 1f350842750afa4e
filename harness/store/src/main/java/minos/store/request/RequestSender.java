package minos.store.request;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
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
 * <p>It never repeats a change: the history would not show the retry, and a correct store would
 * look wrong. Its methods block, so they must not run on the event loop.
 */
public final class RequestSender implements AutoCloseable {
  private static final Duration CONNECT_LIMIT = Duration.ofMillis(500);

  /**
   * The shortest time limit for a client command, which is long enough for languages that start
   * slowly.
   */
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(5);

  private static final int HOPS_MAX = 3;

  /** The time in which a dying server closes all its sockets, once it has closed one. */
  private static final Duration DYING = Duration.ofMillis(20);

  private final CommandRunner commands;
  private final HttpClientPool http;
  private final Optional<TlsSettings> tls;
  private @Nullable GrpcClient grpc;

  /**
   * @param folder working directory of commands
   */
  public RequestSender(Path folder, Optional<TlsSettings> tls) {
    this.commands = new CommandRunner(folder);
    this.http = new HttpClientPool(tls);
    this.tls = tls;
  }

  /**
   * @param patience time limit; commands get at least {@link #COMMAND_LIMIT}
   */
  public RequestResult ask(RequestTemplate request, Map<String, String> places, Duration patience) {
    return ask(request, places, patience, status -> false, new ExchangeLog(0));
  }

  /**
   * @param follows whether to follow a redirect by 301 or 302
   */
  private RequestResult ask(
      RequestTemplate request,
      Map<String, String> places,
      Duration patience,
      IntPredicate follows,
      ExchangeLog log) {
    return switch (request) {
      case RequestTemplate.Http call -> send(call, places, patience, follows, log);
      case RequestTemplate.Grpc call -> send(call, places, patience, log);
      case RequestTemplate.Command command -> {
        List<String> words = command.words().stream().map(word -> word.fill(places)).toList();
        log.ran(words);
        yield run(words, patience.compareTo(COMMAND_LIMIT) > 0 ? patience : COMMAND_LIMIT);
      }
    };
  }

  /**
   * Sends the request of an operation, and makes sure that the answer is whole. One that states no
   * length ends when its connection does, so a kill turns {@code 123} into {@code 12}, or into
   * nothing, which would mean that the key is absent. The proof is that the server is still up
   * afterwards; the second answer to a read is not compared, since the first may be the very
   * violation.
   */
  public RequestResult askWhole(
      RequestDescription call, Map<String, String> places, Duration patience, ExchangeLog log) {
    RequestResult result =
        ask(call.request(), places, patience, status -> !call.names(status), log);
    if (!(result instanceof RequestResult.Answer answer)) {
      return result;
    }
    log.answered(answer);
    // Programs such as curl take a response that ends within its header for an empty one.
    boolean isSilentRead =
        call.request() instanceof RequestTemplate.Command
            && !call.changes()
            && answer.text().isBlank();
    if ((answer.unframedFrom().isEmpty() && !isSilentRead) || !call.needsText(answer)) {
      return result;
    }
    boolean isWhole =
        call.changes()
            ? staysUp(answer.unframedFrom().orElseThrow())
            : ask(call.request(), places, patience) instanceof RequestResult.Answer again
                && (!isSilentRead || call.isUnderstood(again));
    return isWhole
        ? answer
        : new RequestResult.NoAnswer("the response states no length, and may have been cut off");
  }

  private static boolean staysUp(URI server) {
    Polling.pause(DYING);
    int port =
        server.getPort() >= 0 ? server.getPort() : server.getScheme().equals("https") ? 443 : 80;
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.getHost(), port), (int) CONNECT_LIMIT.toMillis());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private RequestResult send(
      RequestTemplate.Http call,
      Map<String, String> places,
      Duration patience,
      IntPredicate follows,
      ExchangeLog log) {
    try {
      String url = call.url().fill(places);
      Optional<String> body = call.body().map(it -> it.fill(places));
      log.sent(call.method(), url, body);
      URI uri = URI.create(url);
      for (int hops = 0; ; hops++) {
        HttpClientPool.Response response = http.send(request(call, uri, body, places), patience);
        Optional<URI> onward = onward(response, uri, follows);
        if (onward.isEmpty() || hops == HOPS_MAX) {
          return new RequestResult.Answer(
              response.status(),
              response.text(),
              "",
              response.isFramed() ? Optional.empty() : Optional.of(uri));
        }
        uri = onward.get();
        log.redirected(response.status(), uri);
      }
    } catch (IOException | IllegalArgumentException e) {
      return failure(e, patience);
    }
  }

  private RequestResult send(
      RequestTemplate.Grpc call, Map<String, String> places, Duration patience, ExchangeLog log) {
    try {
      String server = call.server().fill(places);
      Optional<String> body = call.body().map(it -> it.fill(places));
      log.sent("gRPC", server + "/" + call.method(), body);
      GrpcClient.Response response =
          grpc()
              .send(
                  new GrpcClient.Call(
                      server,
                      call.method(),
                      call.definition(),
                      withRequestId(call.headers(), places),
                      body.orElse("{}"),
                      call.changes()),
                  patience);
      return new RequestResult.Answer(response.status(), response.json(), response.error());
    } catch (IOException | IllegalArgumentException e) {
      return failure(e, patience);
    }
  }

  /** Created late, so that other stores do not load its libraries. */
  private synchronized GrpcClient grpc() {
    if (grpc == null) {
      grpc = new GrpcClient(tls);
    }
    return grpc;
  }

  private static RequestResult failure(Exception cause, Duration patience) {
    return switch (cause) {
      case ConnectException e -> new RequestResult.NotSent(words(e));
      case UnreadableAnswerException e -> new RequestResult.TooLarge(words(e));
      case SocketTimeoutException e -> new RequestResult.NoAnswer(silence(patience));
      default -> new RequestResult.NoAnswer(words(cause));
    };
  }

  static String silence(Duration limit) {
    return "no answer within "
        + (limit.toMillisPart() == 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms");
  }

  private static String words(Exception e) {
    String message = e.getMessage();
    return message == null || message.isBlank() ? e.toString() : message;
  }

  private static HttpClientPool.Request request(
      RequestTemplate.Http call, URI uri, Optional<String> body, Map<String, String> places) {
    return new HttpClientPool.Request(
        call.method(), uri, withRequestId(call.headersWith(body.orElse("")), places), body);
  }

  private static Map<String, String> withRequestId(
      Map<String, String> headers, Map<String, String> places) {
    String id = places.getOrDefault(Placeholders.REQUEST_ID, "");
    Map<String, String> filled = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.forEach(
        (name, value) -> filled.put(name, value.replace("{" + Placeholders.REQUEST_ID + "}", id)));
    return filled;
  }

  /**
   * Returns the target of a redirect after which the request may be sent again, because the first
   * server did nothing.
   */
  private static Optional<URI> onward(
      HttpClientPool.Response response, URI from, IntPredicate follows) {
    return switch (response.status()) {
      case 307, 308 -> response.location().map(from::resolve);
      // These also lead to the result of a change that was made, but not with the same path.
      case 301, 302 ->
          response
              .location()
              .map(from::resolve)
              .filter(to ->
                  follows.test(response.status())
                      && from.getPath().equals(to.getPath())
                      && !from.equals(to));
      default -> Optional.empty();
    };
  }

  /** Runs a command in the folder of the description. */
  public RequestResult run(List<String> words, Duration limit) {
    return commands.run(words, limit);
  }

  @Override
  public synchronized void close() {
    http.close();
    if (grpc != null) {
      grpc.close();
    }
  }
}
