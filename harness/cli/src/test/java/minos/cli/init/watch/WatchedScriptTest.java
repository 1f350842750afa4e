package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cli.init.project.DescriptionText;
import minos.host.syscall.ProgramRecorder;
import minos.host.syscall.RecordedProgram;
import minos.secret.Masker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records real programs. The ports A, B and C belong to the test, so nothing has to start. */
class WatchedScriptTest {
  /** Connects to the ports among its arguments. */
  private static final String CLIENT =
      """
      for word; do
        case $word in
          [0-9]*) exec 3<>/dev/tcp/127.0.0.1/$word ;;
          found) exec 3<>/dev/tcp/127.0.0.1/$(<registry) ;;
          init) echo "Root Token: t0k-Zq81" ;;
          fail) exit 1 ;;
          save) echo >saved ;;
        esac
      done
      """;

  @TempDir private Path folder = Path.of(".");

  private final List<ServerSocket> sockets = new ArrayList<>();

  @BeforeEach
  void listen() throws IOException {
    assumeTrue(ProgramRecorder.canWatch(""));
    Path unused = Files.writeString(folder.resolve("client"), CLIENT);
    for (int i = 0; i < 3; i++) {
      sockets.add(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    }
  }

  @AfterEach
  void close() throws IOException {
    for (ServerSocket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void keeps_the_steps_that_have_succeeded_and_may_change_something() throws Exception {
    String setup =
        setupOf(
            """
            ctl $A status
            ctl $A fail
            token=$(ctl $A init)
            ctl $A join
            ctl $A join
            MODE=new ctl $A unseal "${token#*: }"
            """);

    assertEquals(
        """
        setup:
          - within: 20s
            command: ctl client {n1.client} init
            keep: {"root-token":"Root Token: {value}"}
          - within: 20s
            command: ctl client {n1.client} join
          - within: 20s
            command: MODE=new ctl client {n1.client} unseal {kept.root-token}
          - each: start
            within: 20s
            command: MODE=new ctl client {client} unseal {kept.root-token}
        """,
        setup.replaceAll(" +#.*", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "ctl $A load <client, it reads its standard input",
    "ctl $A save, it would overwrite"
  })
  void asks_about_a_step_that_a_run_cannot_repeat(String script, String obstacle) throws Exception {
    String setup = setupOf(script);

    assertEquals(List.of(), setup.lines().filter(it -> !it.strip().startsWith("#")).toList());
    assertEquals(1, setup.lines().filter(it -> it.matches(".*OPEN: .*" + obstacle + ".*")).count());
  }

  @Test
  void starts_a_server_by_its_installed_script_if_that_changes_its_folder(@TempDir Path installed)
      throws Exception {
    Path script =
        Files.writeString(
            installed.resolve("kv"), "cd \"$1\"; head -1 /dev/null; exec cat /dev/null");
    List<RecordedProgram> programs = record("sh %s /; sh %1$s .; true".formatted(script));
    Path project = folder.toRealPath();
    List<RecordedProgram> servers = named("cat", programs);

    assertEquals(
        List.of(List.of("sh", script.toString(), "/"), List.of("cat", "/dev/null")),
        servers.stream().map(it -> ServerCommand.launchOf(it, project).commandLine()).toList());
    WatchedServer first = server(0, Optional.of(servers.getFirst()));
    assertEquals(
        List.of(true, false),
        named("head", programs).stream()
            .map(it -> first.launcherStarts(server(1, Optional.of(it)), project))
            .toList());
  }

  private static List<RecordedProgram> named(String name, List<RecordedProgram> programs) {
    return programs.stream()
        .filter(it -> it.launch().commandLine().getFirst().equals(name))
        .toList();
  }

  @Test
  void masks_a_key_that_no_step_has_printed() throws Exception {
    String setup = setupOf("ctl $A login Zk3vQ9rT7wLp2XyB8nMd");

    assertEquals(
        "command: ctl client {n1.client} login ***",
        Masker.mask(setup).lines().toList().getLast().strip());
  }

  @ParameterizedTest
  @CsvSource({
    "ctl $B $C; ctl $C; ctl, server helper",
    "ctl $C; ctl $C; ctl, server", // C is a primary
    "ctl $B $C; ctl; ctl, server", // B does without C
    "ctl $B found; ctl found; ctl, server", // nobody was told of C
    "ctl $B $C; ctl $C; ctl $A, server"
  })
  void takes_a_server_for_a_helper_if_replicas_that_know_each_other_only_use_it(
      String script, String roleNames) throws Exception {
    List<WatchedServer> servers = new ArrayList<>();
    for (RecordedProgram program : named("ctl", record(script))) {
      servers.add(server(servers.size(), Optional.of(program)));
    }

    assertEquals(
        List.of(roleNames.split(" ")),
        new WatchedRoles(servers, servers.subList(0, 1))
            .roles().stream().map(WatchedRoles.Role::name).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:1/health, false",
    "localhost:1/join?peer=localhost:7002, true",
    "-XPUT localhost:1/kv/hello -d world, false",
    "-XPOST localhost:1/kv/buckets/create, true",
    "-XPUT localhost:1/sys/init -d now, true"
  })
  void tells_a_request_that_sets_up_from_one_that_asks_or_shows(String arguments, boolean setsUp) {
    WatchedStep step =
        new WatchedStep(
            "curl " + arguments,
            Optional.of(curl(arguments)),
            /* output= */ "",
            server(0, Optional.empty()),
            /* isQuery= */ false,
            /* laterServers= */ List.of(),
            /* obstacle= */ Optional.empty());

    assertEquals(setsUp, step.setsUp(List.of(curl("-XPUT localhost:1/kv/foo -d bar"))));
  }

  private static CurlCommand curl(String arguments) {
    return CurlCommand.of(new ToolArguments(List.of(arguments.split(" "))));
  }

  private int port(int index) {
    return sockets.get(index).getLocalPort();
  }

  private WatchedServer server(int index, Optional<RecordedProgram> recording) {
    List<String> command = recording.map(it -> it.launch().commandLine()).orElse(List.of("kv"));
    return new WatchedServer(List.of(), command, folder, List.of(port(index)), recording);
  }

  /** The key {@code setup} for a script that talks to one server, at port A. */
  private String setupOf(String script) throws Exception {
    List<WatchedServer> servers = List.of(server(0, Optional.empty()));
    List<RecordedProgram> programs = record(script);
    Path project = folder.toRealPath();
    List<WatchedStep> steps =
        programs.stream()
            .flatMap(it -> WatchedStep.of(it, programs, servers, project).stream())
            .toList();
    DescriptionText text = new DescriptionText();
    new SetupDraft(
            project,
            new KeptValueFinder(steps, servers),
            new WatchedRoles(servers, servers),
            servers,
            List.of(new ServerPaths(servers.getFirst(), project, Instant.MAX)),
            new PlaceholderFinder(List.of(Map.of(WatchedPorts.CLIENT, port(0)))))
        .describe(text, steps, List.of());
    return text.toString();
  }

  private List<RecordedProgram> record(String script) throws Exception {
    String definitions =
        "A=%d B=%d C=%d; echo $C >registry; ctl() { (exec -a ctl bash client \"$@\"); }; "
            .formatted(port(0), port(1), port(2));
    try (ProgramRecorder recorder = new ProgramRecorder(folder.resolve("calls"))) {
      int unusedExitCode =
          new ProcessBuilder(recorder.wrap(List.of("bash", "-c", definitions + script)))
              .directory(folder.toFile())
              .redirectInput(new File("/dev/null"))
              .start()
              .waitFor();
      return recorder.programs();
    }
  }
}
