package minos.store.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Sends HTTP/1.1 requests over connections that it keeps open. It never repeats a request. Its
 * methods block; thread-safe.
 *
 * <p>The client of the JDK takes several times the processor time, which the servers under test
 * then lack.
 */
public final class HttpClientPool implements AutoCloseable {
  private final Map<String, Deque<HttpServerConnection>> idle = new ConcurrentHashMap<>();
  private final Set<HttpServerConnection> open = ConcurrentHashMap.newKeySet();
  private final Optional<TlsSettings> tls;
  private volatile boolean closed;

  public HttpClientPool(Optional<TlsSettings> tls) {
    this.tls = tls;
  }

  /**
   * @param body empty to send none
   */
  public record Request(
      String method, URI uri, Map<String, String> headers, Optional<String> body) {}

  /**
   * @param isFramed whether it stated its length, so that it cannot have been cut off
   * @param location its header of that name
   */
  public record Response(int status, String text, boolean isFramed, Optional<String> location) {}

  /**
   * @throws ConnectException if the request was not sent
   * @throws SocketTimeoutException if the whole response did not arrive in time
   * @throws minos.cluster.UnreadableAnswerException if the response is too large
   */
  public Response send(Request request, Duration patience) throws IOException {
    Deque<HttpServerConnection> ofServer =
        idle.computeIfAbsent(
            request.uri().getScheme() + request.uri().getRawAuthority(),
            any -> new ConcurrentLinkedDeque<>());
    HttpServerConnection connection = take(ofServer, request.uri());
    boolean isReusable = false;
    try {
      Response response = connection.exchange(request, patience);
      isReusable = connection.isReusable() && !closed;
      return response;
    } finally {
      if (isReusable) {
        ofServer.addFirst(connection);
      } else {
        close(connection);
      }
    }
  }

  /**
   * Sends a request whose response goes on until the caller closes it, on a connection of its own.
   */
  public InputStream stream(Request request, Duration patience) throws IOException {
    HttpServerConnection connection = HttpServerConnection.open(request.uri(), tls);
    try {
      return connection.stream(request, patience);
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  private HttpServerConnection take(Deque<HttpServerConnection> ofServer, URI uri)
      throws ConnectException {
    for (HttpServerConnection used = ofServer.poll(); used != null; used = ofServer.poll()) {
      if (used.isStillOpen()) {
        return used;
      }
      close(used);
    }
    HttpServerConnection fresh = HttpServerConnection.open(uri, tls);
    open.add(fresh);
    return fresh;
  }

  private void close(HttpServerConnection connection) {
    open.remove(connection);
    connection.close();
  }

  /** Also ends the requests that are waiting for their responses. */
  @Override
  public void close() {
    closed = true;
    open.forEach(this::close);
  }
}
