package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import minos.cli.EmbeddedCommandLine;
import minos.local.Folders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What a store has really answered")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class RawAnswersTest {
  private static final String TOKEN = "opensesame42";
  private static final String WRITE =
      "write: {http: 'PUT http://{address}:{client}/kv/{key}?token="
          + TOKEN
          + "', body: '{value}'}\n";

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Map<String, byte[]> data = new ConcurrentHashMap<>();
  @TempDir private Path folder = Path.of(".");

  RawAnswersTest() throws IOException {
    server.createContext("/", RawAnswersTest::answer);
    server.createContext("/cut/", this::storeCutValues);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /** Redirects reads to a path that does not exist. The limit of 500 characters cuts the token. */
  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (exchange.getRequestURI().getPath().equals("/lost")) {
        exchange.sendResponseHeaders(404, 0);
        String page = "%-490s%s%9000s".formatted("page not found\n<b>\033[2J", TOKEN, "far-end");
        exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
      } else {
        exchange.getResponseHeaders().add("Location", "/lost");
        exchange.sendResponseHeaders(exchange.getRequestMethod().equals("PUT") ? 200 : 307, -1);
      }
    }
  }

  private void storeCutValues(HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestURI().getPath();
      if (exchange.getRequestMethod().equals("PUT")) {
        data.put(key, exchange.getRequestBody().readNBytes(255));
      }
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(data.getOrDefault(key, new byte[0]));
    }
  }

  private String describe(String read) throws IOException {
    String attach = "attach: ['127.0.0.1:" + server.getAddress().getPort() + "']\n";
    return Files.writeString(folder.resolve("store.yaml"), attach + WRITE + read).toString();
  }

  @Test
  void is_shown_with_a_contradiction_as_bounded_text_without_secrets() throws IOException {
    String file = describe("read: {http: 'GET http://{address}:{client}/kv/{key}', absent: 404}");
    String terminal =
        EmbeddedCommandLine.execute(
                List.of(
                    "run",
                    "--program=" + file,
                    "--results=" + folder.resolve("results"),
                    "--time=1s",
                    "--seed=1"))
            .text();

    for (String text :
        List.of(
            terminal,
            stored("counterexample.txt"),
            stored("report.html"),
            stored("history.jsonl"))) {
      for (String wanted :
          List.of(
              "GET http://127.0.0.1:",
              "redirected 307 to http://",
              "answered 404: page not found")) {
        assertTrue(text.contains(wanted), () -> wanted + " is missing in " + text);
      }
      for (String unwanted : List.of("opensesame", "\033", "far-end")) {
        assertFalse(text.contains(unwanted), unwanted);
      }
    }
    assertTrue(stored("report.html").contains("&lt;b&gt;"));
    Path history = Files.writeString(folder.resolve("copy.jsonl"), stored("history.jsonl"));
    String checked = EmbeddedCommandLine.execute(List.of("check", history.toString())).text();
    assertTrue(checked.contains("redirected 307") && !checked.contains("key=exchange"), checked);
  }

  @Test
  void is_shown_by_try_with_all_lines_of_a_command() throws IOException {
    Files.writeString(
        folder.resolve("read.sh"), "printf '{\\n  \"value\": 1\\n}\\n'; echo slow >&2");
    String file = describe("read: {command: 'sh read.sh {key}', value: /value}");

    String text = EmbeddedCommandLine.execute(List.of("try", file)).text();

    assertTrue(
        text.replaceAll(" +", " ").contains("answered 0: {\n \"value\": 1\n }\n stderr: slow"),
        text);
  }

  @Test
  void is_shown_for_wrong_ballast_on_the_page_of_any_contradiction() throws IOException {
    Path file = Path.of(describe("read: {http: 'GET http://{address}:{client}/kv/{key}'}"));
    Files.writeString(file, Files.readString(file).replace("/kv/", "/cut/"));
    String terminal =
        EmbeddedCommandLine.execute(
                List.of(
                    "run",
                    "--program=" + file,
                    "--results=" + folder.resolve("results"),
                    "--set=ballast=1k",
                    "--time=1s",
                    "--seed=1"))
            .text();

    assertTrue(terminal.contains("damaged value on key 4000"), terminal);
    String page = stored("report.html");
    for (String wanted :
        List.of("Operations in real time · key 4000", "core refused\" data-a", "token=***")) {
      assertTrue(page.contains(wanted), wanted);
    }
    assertFalse((page + stored("counterexample.jsonl")).contains(TOKEN));
  }

  private String stored(String name) throws IOException {
    return Files.readString(
        Folders.files(folder).stream()
            .filter(file -> file.endsWith(name))
            .findFirst()
            .orElseThrow());
  }
}
