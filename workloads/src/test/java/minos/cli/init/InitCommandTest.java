package minos.cli.init;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cli.Console;
import minos.cluster.StoreChoices;
import minos.host.syscall.ProgramRecorder;
import minos.local.FreePorts;
import minos.local.LocalProgram;
import minos.store.StoreTrial;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("minos init")
@DisplayNameGeneration(ReplaceUnderscores.class)
class InitCommandTest {
  /** Only the first server takes writes; all listen on a second port, and redirect reads. */
  private static final String SERVER =
      """
      import json, os, socket, sys
      from http.server import *
      port, data, leader, values = int(sys.argv[2]), sys.argv[3], sys.argv[5:], {}
      os.makedirs(data, exist_ok=True)
      peer = socket.create_server(("127.0.0.1", port + 1))
      for host, number in (it.split(":") for it in leader):
          socket.create_connection((host, int(number))).close()
      class Handler(BaseHTTPRequestHandler):
          def do_GET(self):
              _, f, key, *value = self.path.split("/")
              status, body = 200, json.dumps({key: values.get(key)})
              if leader:
                  status, body = (200, "not the leader") if f == "set" else (302, "")
              elif f == "set":
                  values[key], body = value[0], "ok"
                  for name in data + "/a-copy", data + "/wal-1", data + "/new":
                      with open(name, "a") as log: log.write(value[0])
                  os.fsync(os.open(data + "/wal-1", os.O_RDONLY))
                  os.rename(data + "/new", data + "/state")
              elif key not in values:
                  status, body = 404, ""
              self.send_response(status)
              self.send_header("Location", "http://" + "".join(leader) + self.path)
              self.send_header("Content-Length", len(body))
              self.end_headers()
              self.wfile.write(body.encode())
      HTTPServer(("127.0.0.1", port), Handler).serve_forever()
      """;

  /**
   * Reads its settings from a folder, and then overwrites them. Server 1 has the data; the others
   * ask it. All are sealed until they get the key, and need a helper that has been enabled.
   */
  private static final String SEALED_SERVER =
      """
      import json, os, secrets, sys
      from http.server import *
      from urllib.request import Request, urlopen
      file = sys.argv[1] + "/kv.json"
      config, values = json.load(open(file)), {}
      if "helper" in config:
          urlopen(config["helper"] + "/get/enabled")
          os.makedirs(config["data"], exist_ok=True)
          json.dump(config, open(file, "w"), indent=1)
      class Handler(BaseHTTPRequestHandler):
          def do_GET(self):
              _, f, key, *value = self.path.split("/")
              status, body, token = 200, "ok", self.headers.get("Token", "")
              if f == "init":
                  open(config["data"] + "/key", "w").write(secrets.token_hex(9) + "a1")
                  body = json.dumps({"token": open(config["data"] + "/key").read()})
              elif f == "unseal":
                  values["token"] = key
              elif "helper" in config and values.get("token") != token:
                  status = 403
              elif "leader" in config:
                  request = Request(config["leader"] + self.path, headers={"Token": token})
                  try: body = urlopen(request).read().decode()
                  except Exception as e: status = getattr(e, "code", 503)
              elif f == "set":
                  values[key] = value[0]
              else:
                  status, body = (200, values[key]) if key in values else (404, "")
              self.send_response(status)
              self.send_header("Content-Length", len(body))
              self.end_headers()
              self.wfile.write(body.encode())
          do_POST = do_GET
      HTTPServer(("127.0.0.1", config["port"]), Handler).serve_forever()
      """;

  private static String sealedStart(int helper, int first, int second) {
    return """
    set -e
    mkdir h a b
    echo '{"port": %1$d}' >h/kv.json
    python3 kv.py h &
    until curl -s -XPOST localhost:%1$d/set/enabled/yes; do sleep 0.1; done
    common='"helper": "http://localhost:%1$d", "format": "{level}"'
    echo '{"port": %2$d, "data": "db/one", '$common'}' >a/kv.json
    echo '{"port": %3$d, "data": "db/two", '$common', "leader": "http://localhost:%2$d"}' >b/kv.json
    python3 kv.py a &
    python3 kv.py b &
    for port in %2$d %3$d; do until curl -s localhost:$port/get/up; do sleep 0.1; done; done
    curl -s -XPOST localhost:%2$d/init/now | cut -d'"' -f4 >token
    for port in %2$d %3$d; do curl -s -XPOST localhost:$port/unseal/$(cat token); done
    curl -s -H "Token: $(cat token)" localhost:%3$d/get/up
    python3 -c 'from urllib.request import *; urlopen("http://localhost:%1$d/get/enabled"); open("mine", "w")'
    """
        .formatted(helper, first, second);
  }

  @TempDir private Path folder = Path.of(".");

  private final StringWriter out = new StringWriter();

  @Test
  void writes_a_valid_description_of_an_empty_folder() throws Exception {
    String description = described();

    assertTrue(description.contains("\ncommand: ./store --port {client} --data {data} "));
  }

  @Test
  void starts_containers_where_it_finds_a_Dockerfile() throws Exception {
    write(
        "Dockerfile",
        """
        FROM golang AS build
        EXPOSE 1
        FROM scratch
        ENV PORT=8080
        EXPOSE ${PORT}/tcp 9090
        ENTRYPOINT ["/store"]
        """);

    String description = described();

    assertContains(description, "build: .", "# each server is a container from Dockerfile");
    assertContains(description, "ports: [{client: 8080}]", "exposes");
  }

  @Test
  void takes_a_cluster_from_a_compose_file() throws Exception {
    write(
        "docker-compose.yml",
        """
        services:
          web: {image: nginx}
          db1: {image: kv, ports: ["8001:7000"]}
          db2: {image: kv, ports: ["8002:7000"]}
        """);

    String description = described();

    assertContains(description, "compose: docker-compose.yml", "");
    assertContains(description, "    nodes: [db1, db2]", "");
    assertContains(description, "    faults: none", "never hit");
    assertContains(description, "clients: db ", "");
    assertContains(description, "  http: GET http://{address}:{client}/{key}", "");
  }

  @Test
  void groups_services_into_roles_and_says_what_it_has_guessed() throws Exception {
    write(
        "compose.yaml",
        """
        services:
          zoo1: {image: zookeeper, ports: ["2181:2181"]}
          kafka: {image: bitnami/kafka, deploy: {replicas: 3}, depends_on: [zoo1], ulimits: {nofile: 9}}
          create-topics: {image: bitnami/kafka}
          debug: {image: bitnami/kafka, profiles: [debug]}
        """);

    String description = described();

    assertContains(description, "# Not applied: ulimits", "");
    assertContains(
        description, "    ports: [{client: 9092}]", "guessed: the usual port of this store");
    assertContains(description, "    once: true", "");
    assertEquals(
        "zoo1 n1 · kafka n2 n3 n4 · create-topics n5 (helper)",
        StoreTrial.of(folder.resolve("minos.yaml"), StoreChoices.NONE)
            .store()
            .nodeRoles()
            .describe());
  }

  @Test
  void takes_the_client_of_Minos_for_a_store_with_a_known_port() throws Exception {
    write("compose.yaml", "services: {cache: {image: valkey, ports: [\"6379:6379\"]}}\n");

    assertContains(described(), "client: {redis: \"{address}:{client}\"}", "by its usual port");
  }

  @Test
  void offers_the_commands_of_the_README_and_runs_none() throws Exception {
    write(
        "README.md",
        """
        Build it with make.
            $ ./kv --port 8001 \\
                --data d1
            npm start
            kv --config a.yaml
            curl localhost:8001/kv/a
        """);
    write("kv", "#!/bin/sh\ntouch started\n");
    assertTrue(folder.resolve("kv").toFile().setExecutable(true));

    assertContains(described(), "command: ./store", "OPEN: what starts one server?");
    assertEquals(
        List.of(
            "1  ./kv --port 8001  --data d1",
            "2  npm start",
            "3  kv --config a.yaml",
            "4  curl localhost:8001/kv/a"),
        out.toString().lines().skip(1).limit(4).map(String::strip).toList());
    assertFalse(Files.exists(folder.resolve("started")));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("long")
  void describes_the_cluster_that_it_has_watched_tries_that_and_ends_all_servers()
      throws Exception {
    assumeTrue(LocalProgram.find("python3").isPresent(), "there is no python3 on the PATH");
    write("kv.py", SERVER);
    int first = FreePorts.allocate();
    int second = IntStream.range(0, 4).map(any -> freePort()).max().orElseThrow();
    write(
        "start.sh",
        """
        python3 kv.py kv0 %d one &
        python3 -c 'import os, sys, time; time.sleep(6); os.execvp("python3", sys.argv[1:])' python3 kv.py kv1 %d two --join localhost:%1$d &
        """
            .formatted(first, second));
    String url = "curl localhost:" + first;

    int code =
        run(
            "--start=sh start.sh",
            "--start=: join localhost:" + second,
            "--start=: build",
            "--write=" + url + "/set/a/b",
            "--read=" + url + "/get/a");

    assertEquals(0, code, out::toString);
    String description = Files.readString(folder.resolve("minos.yaml"));
    assertContains(description, "  - ", " kv.py kv1 {client} {data} --join 127.0.0.1:{n1.client}");
    assertContains(description, "    command: ': join 127.0.0.1:{n2.client}'", "");
    assertFalse(description.contains("build"), description);
    assertContains(description, "command: ", "also restart a server that has joined before?");
    assertContains(description, "start: {head-start: 3s}", "");
    assertContains(description, "ports: [client, {peer: '{client|+1}'}]", "");
    if (ProgramRecorder.canWatch("")) {
      assertContains(description, "files: {log: '{data}/wal-*', snapshot: '{data}/state'}", "");
    }
    assertContains(description, "  value: /{key}", "");
    assertContains(description, "  absent: 404", "");
    assertContains(description, "  http: GET http://{address}:{client}/set/{key}/{value}", "");
    assertContains(description, "  ok: {status: 200, has: 'ok'}", "");
    assertContains(description, "  # fail: {status: 200, has: 'not the leader'} # OPEN", "");
    assertThrows(
        IOException.class, () -> new Socket(InetAddress.getLoopbackAddress(), first).close());
  }

  @Test
  @Tag("long")
  void copies_settings_that_servers_read_and_objects_to_data_that_stays_in_the_project()
      throws Exception {
    assumeTrue(LocalProgram.find("python3").isPresent(), "there is no python3 on the PATH");
    assumeTrue(ProgramRecorder.canWatch(""));
    write("kv.conf", "sync always\n");
    write("unread.conf", "");
    write("kv.py", "open('kv.conf')\n" + SERVER.replace("sys.argv[3]", "sys.path[0] + '/db'"));
    int port = freePort();
    String url = "curl localhost:" + port;

    int code =
        run(
            "--start=python3 kv.py kv0 " + port,
            "--write=" + url + "/set/a/b",
            "--read=" + url + "/get/a");

    String description = Files.readString(folder.resolve("minos.yaml"));
    assertEquals(2, code, out::toString);
    assertTrue(out.toString().contains("the servers still write to"), out::toString);
    assertTrue(
        description.contains("templates:\n  kv.conf: |2\n    sync always\nfiles"), description);
    assertContains(description, "  ok: {status: 200, has: '^\\s*\\Qok\\E", "");
  }

  @Test
  @Tag("long")
  void keeps_the_files_the_helper_and_the_steps_of_a_start_script_but_not_its_token()
      throws Exception {
    assumeTrue(LocalProgram.find("python3").isPresent(), "there is no python3 on the PATH");
    assumeTrue(LocalProgram.find("curl").isPresent() && ProgramRecorder.canWatch(""));
    write("kv.py", SEALED_SERVER);
    int first = freePort();
    write("start.sh", sealedStart(freePort(), first, freePort()));
    String curl = "curl -H \"Token: $(cat token)\" localhost:" + first;

    int code =
        run(
            "--start=sh start.sh",
            "--start=echo silent | curl -K - localhost:" + first + "/get/x",
            "--write=" + curl + "/set/a/b",
            "--read=" + curl + "/get/a");

    // The trial succeeds only if the helper is enabled first, and n1 is unsealed after its restart.
    String description = Files.readString(folder.resolve("minos.yaml"));
    assertEquals(0, code, out + description);
    assertContains(description, "    faults: none", "");
    assertContains(description, "    before: server", "");
    assertContains(description, "    keep: {\"token\":\"/token\"}", "");
    assertContains(description, "    command: echo silent | curl", "{n1.client}/get/x");
    assertContains(description, "  - each: start", "");
    assertContains(
        description, "          {\"port\": {client}, \"data\": \"{data}\"", "\"{{level}}\"}");
    assertContains(description, "  # OPEN: is this step needed?", "/mine");
    assertFalse(description.contains("/get/up"), description);
    String token = Files.readString(folder.resolve("token")).strip();
    assertFalse((description + out).contains(token), out + description);
  }

  private static int freePort() {
    return assertDoesNotThrow(FreePorts::allocate);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void names_a_start_that_fails_and_writes_nothing() {
    assertEquals(1, run("--start", "echo no such option >&2; exit 3"));

    assertTrue(out.toString().endsWith("exited with code 3: no such option\n"), out::toString);
    assertFalse(Files.exists(folder.resolve("minos.yaml")));
  }

  @Test
  void needs_both_examples() {
    assertEquals(1, run("--start", "true", "--write", "curl localhost:1/a -d b"));

    assertEquals(
        "minos: --write and --read must be given together, and require --start\n", out.toString());
  }

  @Test
  void never_changes_a_file_that_exists() throws Exception {
    write("minos.yaml", "mine");

    int code = run();

    assertEquals(1, code);
    assertEquals("mine", Files.readString(folder.resolve("minos.yaml")));
    assertTrue(out.toString().contains("minos.yaml exists and was not changed"), out::toString);
  }

  private void write(String file, String text) throws IOException {
    Path unused = Files.writeString(folder.resolve(file), text);
  }

  /** What it writes, which the parser has accepted. */
  private String described() throws IOException {
    int code = run();
    assertEquals(0, code, out::toString);
    Path file = folder.resolve("minos.yaml");
    String text = Files.readString(file);
    assertDoesNotThrow(() -> StoreTrial.of(file, StoreChoices.NONE), text);
    return text;
  }

  private static void assertContains(String text, String begin, String end) {
    List<String> lines = text.lines().toList();
    assertTrue(lines.stream().anyMatch(line -> line.startsWith(begin) && line.endsWith(end)), text);
  }

  private int run(String... options) {
    PrintWriter writer = new PrintWriter(out, true);
    Console console = new Console(writer, writer, false, false, 100);
    return new CommandLine(new InitCommand(console))
        .setExecutionExceptionHandler((e, line, parsed) -> {
          console.complain(String.valueOf(e.getMessage()));
          return 1;
        })
        .execute(
            Stream.concat(Stream.of(options), Stream.of(folder + "/minos.yaml"))
                .toArray(String[]::new));
  }
}
