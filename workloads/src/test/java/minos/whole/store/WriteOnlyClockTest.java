package minos.whole.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import minos.cli.EmbeddedCommandLine;
import minos.host.clock.VdsoClock;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@DisplayName("A server that reads its wall clock only for writes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WriteOnlyClockTest {
  /** The later time stamp wins. Unlike most HTTP servers, it sends no date with an answer. */
  private static final String SERVER =
      """
      import sys, time
      from http.server import BaseHTTPRequestHandler, HTTPServer
      values = {}
      class Handler(BaseHTTPRequestHandler):
          def answer(self, status, body):
              self.send_response_only(status)
              self.end_headers()
              self.wfile.write(body)
          def do_GET(self):
              self.answer(*((200, values[self.path][1]) if self.path in values else (404, b"")))
          def do_PUT(self):
              stamped = (time.time_ns(), self.rfile.read(int(self.headers["Content-Length"])))
              values[self.path] = max(stamped, values.get(self.path, stamped))
              self.answer(200, b"")
      HTTPServer.request_queue_size = 128
      HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
      """;

  private static final String STORE =
      """
      command: python3 server.py {client}
      ports: [client]
      read: {http: "GET http://127.0.0.1:{client}/{key}", absent: 404}
      write: {http: "PUT http://127.0.0.1:{client}/{key}", body: "{value}"}
      """;

  private static final String JUMP_BACK =
      """
      {"schemaVersion": 1, "faults": [{"fault": "clock-jump-n1", "value": {"n1": "-60000 ms"},
        "askedNanos": 1500000000, "healedNanos": 4000000000}]}
      """;

  @TempDir private Path folder = Path.of(".");

  @Test
  void loses_writes_when_its_clock_jumps_back() throws IOException {
    assumeTrue(LocalProgram.find("python3").isPresent() && VdsoClock.whyUnsupported().isEmpty());
    Files.writeString(folder.resolve("server.py"), SERVER);

    EmbeddedCommandLine.Result run =
        EmbeddedCommandLine.execute(
            List.of(
                "run",
                "--program=" + Files.writeString(folder.resolve("store.yaml"), STORE),
                "--fault-script=" + Files.writeString(folder.resolve("jump.json"), JUMP_BACK),
                "--nodes=1",
                "--keys=1",
                "--rate=30",
                "--set=changes-per-key=1000",
                "--time=5s",
                "--results=" + folder.resolve("results")));

    assertEquals(1, run.exitCode(), run.text());
    assertTrue(run.text().contains("NOT LINEARIZABLE"), run.text());
  }
}
