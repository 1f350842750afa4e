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
  private static final String JSON = "application/json";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Binds the endpoint to an address.
   *
   * @param status supplies the status as JSON; throws if the server cannot answer now
   * @param metrics supplies the metrics in Prometheus' format, and throws likewise
   */
  public AdminEndpoint(InetSocketAddress address, Supplier<String> status, Supplier<String> metrics)
      throws IOException {
    this.server = HttpServer.create(address, 0);
    server.setExecutor(threads);
    server.createContext("/", exchange -> answer(exchange, status, metrics));
  }

  private static void answer(
      HttpExchange exchange, Supplier<String> status, Supplier<String> metrics) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (!path.equals("/status") && !path.equals("/metrics")) {
      answer(exchange, 404, JSON, "{\"error\":\"not found; use /status or /metrics\"}\n");
    } else if (!exchange.getRequestMethod().equals("GET")) {
      answer(exchange, 405, JSON, "{\"error\":\"use GET\"}\n");
    } else {
      boolean asJson = path.equals("/status");
      String body;
      try {
        body = asJson ? status.get() + "\n" : metrics.get();
      } catch (IllegalStateException e) {
        answer(exchange, 503, JSON, error(e));
        return;
      }
      answer(exchange, 200, asJson ? JSON : PROMETHEUS, body);
    }
  }

  /**
   * Enables commands at {@code POST /sabotage}.
   *
   * @param commandHandler executes a command and returns JSON; throws IllegalArgumentException with
   *     a one-line message for an unknown command
   */
  public void enableSabotage(UnaryOperator<String> commandHandler) {
    server.createContext(
        "/sabotage",
        exchange -> {
          String command =
              new String(
                  exchange.getRequestBody().readNBytes(COMMAND_BYTES_MAX), StandardCharsets.UTF_8);
          try {
            answer(exchange, 200, JSON, commandHandler.apply(command) + "\n");
          } catch (IllegalArgumentException e) {
            answer(exchange, 400, JSON, error(e));
          }
        });
  }

  private static String error(RuntimeException why) {
    return "{\"error\":" + JsonFormatter.quote(String.valueOf(why.getMessage())) + "}\n";
  }

  public void start() {
    server.start();
  }

  public InetSocketAddress address() {
    return server.getAddress();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private static void answer(HttpExchange exchange, int code, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(code, body.length);
    try (var out = exchange.getResponseBody()) {
      out.write(body);
    }
  }
}
