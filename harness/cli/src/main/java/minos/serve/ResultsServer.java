package minos.serve;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import minos.log.MinosLog;
import minos.results.FileAccessException;
import minos.time.RealTime;

/** Serves the results folder over HTTP, read-only. */
public final class ResultsServer implements AutoCloseable {
  private static final MinosLog LOG = MinosLog.of(ResultsServer.class);
  private static final Set<String> ALLOWED_METHODS = Set.of("GET", "HEAD");
  private static final Set<String> LOOPBACK_NAMES = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final int BACKLOG = 50;

  // Special lengths for HttpExchange.sendResponseHeaders.
  private static final long NO_BODY = -1;
  private static final long CHUNKED = 0;

  private final HttpServer http;
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final PageRouter router;

  private ResultsServer(HttpServer http, Path results) {
    this.http = http;
    this.router = new PageRouter(results, new RealTime()::nanos);
  }

  /**
   * Starts to listen, and begins to read the results folder.
   *
   * @param port 0 for any free port
   * @throws IOException if the server cannot listen there
   */
  public static ResultsServer start(Path results, InetAddress address, int port)
      throws IOException {
    ResultsServer server =
        new ResultsServer(
            HttpServer.create(new InetSocketAddress(address, port), BACKLOG), results);
    server.http.setExecutor(server.workers);
    server.http.createContext("/", server::handle);
    server.http.start();
    server.workers.execute(server::warmUp);
    return server;
  }

  /** The URL of this server: {@code http://127.0.0.1:7070/}. */
  public String url() {
    InetSocketAddress bound = http.getAddress();
    String host = bound.getAddress().getHostAddress();
    return "http://%s:%d/".formatted(host.contains(":") ? "[" + host + "]" : host, bound.getPort());
  }

  @Override
  public void close() {
    http.stop(/* delay= */ 0);
    workers.shutdownNow();
    workers.close();
  }

  /** Reads all runs in advance, so that the first page loads fast. */
  private void warmUp() {
    try {
      router.runs();
    } catch (FileAccessException e) {
      LOG.warn("{}", e.getMessage());
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      send(exchange, respond(exchange));
    } catch (IOException e) {
      LOG.info("a client disconnected: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("unexpected error, which is a bug in Minos", e);
      throw e;
    }
  }

  private WebResponse respond(HttpExchange exchange) {
    if (!ALLOWED_METHODS.contains(exchange.getRequestMethod())) {
      return WebResponse.plainText(405, "this server is read-only: use GET or HEAD");
    }
    if (!hasAllowedHost(exchange)) {
      return WebResponse.plainText(
          403, "unknown host name: open this server as localhost or by its address");
    }
    return router.respond(
        exchange.getRequestURI().getRawPath(),
        QueryString.parse(exchange.getRequestURI().getRawQuery()));
  }

  /**
   * Whether the {@code Host} header of the request names this server. On a loopback address only
   * loopback names are accepted, which prevents DNS rebinding.
   */
  private boolean hasAllowedHost(HttpExchange exchange) {
    String host = exchange.getRequestHeaders().getFirst("Host");
    if (host == null) {
      return false;
    }
    boolean listensOnLoopback = http.getAddress().getAddress().isLoopbackAddress();
    String hostWithoutPort = host.replaceFirst(":\\d+$", "");
    return !listensOnLoopback || LOOPBACK_NAMES.contains(hostWithoutPort);
  }

  private static void send(HttpExchange exchange, WebResponse response) throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", response.contentType());
    headers.set("Content-Security-Policy", response.securityPolicy());
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("Cache-Control", "no-store");
    if (!response.downloadName().isEmpty()) {
      headers.set(
          "Content-Disposition",
          "attachment; filename=\"" + safeFileName(response.downloadName()) + "\"");
    }
    boolean isHead = exchange.getRequestMethod().equals("HEAD");
    boolean hasBody = !isHead && response.length() != 0;
    long bodyLength = response.length() < 0 ? CHUNKED : response.length();
    exchange.sendResponseHeaders(response.status(), hasBody ? bodyLength : NO_BODY);
    if (hasBody) {
      try (OutputStream out = exchange.getResponseBody()) {
        response.body().writeTo(out);
      }
    }
  }

  private static String safeFileName(String name) {
    return name.replaceAll("[^A-Za-z0-9._-]", "-");
  }
}
