package minos.store.request;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import minos.time.Polling;

/**
 * Sends HTTP requests and runs client commands.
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

  static final int ANSWER_MAX = 1 << 20;
  private static final int HOPS_MAX = 3;

  /** The time in which a dying server closes all its sockets, once it has closed one. */
  private static final Duration DYING = Duration.ofMillis(20);

  private final CommandRunner commands;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(CONNECT_LIMIT)
          .build();

  /**
   * @param folder working directory of commands
   */
  public RequestSender(Path folder) {
    this.commands = new CommandRunner(folder);
  }

  /**
   * @param patience time limit; commands get at least {@link #COMMAND_LIMIT}
   */
  public RequestResult ask(RequestTemplate request, Map<String, String> places, Duration patience) {
    return switch (request) {
      case RequestTemplate.Http call -> ask(call, places, patience);
      case RequestTemplate.Command command ->
          run(
              command.words().stream().map(word -> word.fill(places)).toList(),
              patience.compareTo(COMMAND_LIMIT) > 0 ? patience : COMMAND_LIMIT);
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
      RequestDescription call, Map<String, String> places, Duration patience) {
    RequestResult result = ask(call.request(), places, patience);
    if (!(result instanceof RequestResult.Answer answer) || !call.needsText(answer)) {
      return result;
    }
    // Programs such as curl take a response that ends within its header for an empty one.
    boolean isSilentRead =
        call.request() instanceof RequestTemplate.Command
            && !call.changes()
            && answer.text().isBlank();
    if (answer.unframedFrom().isEmpty() && !isSilentRead) {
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
    boolean unused = Polling.until(DYING, () -> false);
    int port =
        server.getPort() >= 0 ? server.getPort() : server.getScheme().equals("https") ? 443 : 80;
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.getHost(), port), (int) CONNECT_LIMIT.toMillis());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isFramed(HttpResponse<?> response) {
    return response.statusCode() == HttpURLConnection.HTTP_NO_CONTENT
        || response.headers().firstValue("Content-Length").isPresent()
        || response.headers().firstValue("Transfer-Encoding").isPresent();
  }

  private RequestResult ask(
      RequestTemplate.Http call, Map<String, String> places, Duration patience) {
    try {
      URI uri = URI.create(call.url().fill(places));
      for (int hops = 0; ; hops++) {
        HttpResponse<InputStream> response =
            http.send(request(call, uri, places, patience), BodyHandlers.ofInputStream());
        Optional<URI> onward = onward(response, uri);
        String text = text(response.body(), patience);
        if (onward.isEmpty() || hops == HOPS_MAX) {
          return new RequestResult.Answer(
              response.statusCode(),
              text,
              "",
              isFramed(response) ? Optional.empty() : Optional.of(uri));
        }
        uri = onward.get();
      }
    } catch (ConnectException | HttpConnectTimeoutException e) {
      return new RequestResult.NotSent(
          e.getMessage() == null ? "connection refused" : "no connection: " + e.getMessage());
    } catch (HttpTimeoutException e) {
      return new RequestResult.NoAnswer(silence(patience));
    } catch (IOException | IllegalArgumentException e) {
      return new RequestResult.NoAnswer(words(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new RequestResult.NoAnswer("interrupted");
    }
  }

  static String silence(Duration limit) {
    return "no answer within "
        + (limit.toMillisPart() == 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms");
  }

  /** Describes an error for readers who do not know Java. */
  private static String words(Exception e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof EOFException) {
        return "connection closed without an answer";
      }
    }
    String message = e.getMessage();
    return message == null || message.isBlank() ? e.toString() : message;
  }

  private static HttpRequest request(
      RequestTemplate.Http call, URI uri, Map<String, String> places, Duration patience) {
    String body = call.body().map(it -> it.fill(places)).orElse("");
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .timeout(patience)
            .method(
                call.method(),
                call.body().isPresent() ? BodyPublishers.ofString(body) : BodyPublishers.noBody());
    String id = places.getOrDefault(Placeholders.REQUEST_ID, "");
    call.headersWith(body)
        .forEach((name, value) ->
            request.setHeader(name, value.replace("{" + Placeholders.REQUEST_ID + "}", id)));
    return request.build();
  }

  /**
   * Returns the target of a redirect after which the request may be sent again, because the first
   * server did nothing.
   */
  private static Optional<URI> onward(HttpResponse<?> response, URI from) {
    return switch (response.statusCode()) {
      case 307, 308 -> response.headers().firstValue("Location").map(from::resolve);
      default -> Optional.empty();
    };
  }

  /**
   * Reads the body of a response within a time limit, since the limit of the request covers only
   * the header.
   */
  private static String text(InputStream response, Duration patience)
      throws IOException, InterruptedException {
    try (response) {
      CompletableFuture<byte[]> body = new CompletableFuture<>();
      Thread unused =
          Thread.startVirtualThread(() -> {
            try {
              body.complete(response.readNBytes(ANSWER_MAX + 1));
            } catch (IOException e) {
              body.completeExceptionally(e);
            }
          });
      byte[] bytes = body.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      if (bytes.length > ANSWER_MAX) {
        throw new IOException("the response has more than %,d bytes".formatted(ANSWER_MAX));
      }
      return new String(bytes, StandardCharsets.UTF_8);
    } catch (TimeoutException e) {
      throw new IOException("the response ended within its body");
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
  }

  /** Runs a command in the folder of the description. */
  public RequestResult run(List<String> words, Duration limit) {
    return commands.run(words, limit);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
