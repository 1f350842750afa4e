package minos.node.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import minos.node.json.JsonFormatter;

/**
 * Serves {@code GET /status} and {@code GET /metrics} over HTTP; in tests also {@code POST
 * /sabotage}.
 */
public final class AdminEndpoint implements Closeable {
  private static final int COMMAND_BYTES_MAX = 1000;
  private static final String JSON_TYPE = "application/json";
  private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final HttpServer server;
  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Binds the endpoint to an address. Both suppliers throw if the server cannot answer now.
   *
   * @param status supplies the status as JSON
   * @param metrics supplies the metrics in Prometheus format
   */
  public AdminEndpoint(InetSocketAddress address, Supplier<String> status, Supplier<String> metrics)
      throws IOException {
    this.server = HttpServer.create(address, /* backlog= */ 0);
    server.setExecutor(executor);
    server.createContext("/", exchange -> serveStatusOrMetrics(exchange, status, metrics));
  }

  private static void serveStatusOrMetrics(
      HttpExchange exchange, Supplier<String> status, Supplier<String> metrics) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (!path.equals("/status") && !path.equals("/metrics")) {
      respond(exchange, 404, JSON_TYPE, "{\"error\":\"not found; use /status or /metrics\"}\n");
    } else if (!exchange.getRequestMethod().equals("GET")) {
      respond(exchange, 405, JSON_TYPE, "{\"error\":\"use GET\"}\n");
    } else {
      boolean isStatus = path.equals("/status");
      String body;
      try {
        body = isStatus ? status.get() + "\n" : metrics.get();
      } catch (IllegalStateException e) {
        respond(exchange, 503, JSON_TYPE, errorJson(e));
        return;
      }
      respond(exchange, 200, isStatus ? JSON_TYPE : METRICS_TYPE, body);
    }
  }

  /**
   * Enables commands that make the server fail, at {@code POST /sabotage}.
   *
   * @param commandHandler executes a command and returns JSON; throws IllegalArgumentException with
   *     a one-line message for an unknown command
   */
  public void enableFaultCommands(UnaryOperator<String> commandHandler) {
    server.createContext(
        "/sabotage",
        exchange -> {
          String command =
              new String(
                  exchange.getRequestBody().readNBytes(COMMAND_BYTES_MAX), StandardCharsets.UTF_8);
          try {
            respond(exchange, 200, JSON_TYPE, commandHandler.apply(command) + "\n");
          } catch (IllegalArgumentException e) {
            respond(exchange, 400, JSON_TYPE, errorJson(e));
          }
        });
  }

  private static String errorJson(RuntimeException cause) {
    return "{\"error\":" + JsonFormatter.quote(String.valueOf(cause.getMessage())) + "}\n";
  }

  public void start() {
    server.start();
  }

  public InetSocketAddress address() {
    return server.getAddress();
  }

  @Override
  public void close() {
    server.stop(/* delay= */ 0);
    executor.shutdownNow();
  }

  private static void respond(HttpExchange exchange, int code, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(code, body.length);
    try (var out = exchange.getResponseBody()) {
      out.write(body);
    }
  }
}
