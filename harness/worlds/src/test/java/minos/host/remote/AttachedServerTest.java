package minos.host.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import minos.local.CommandResult;
import minos.local.FreePorts;
import minos.local.LocalProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An attached server")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class AttachedServerTest {
  private static final String NO_RULES = "";

  @TempDir private Path folder = Path.of(".");

  private final List<Process> listeners = new ArrayList<>();
  private final List<RemoteHost> hosts = new ArrayList<>();

  /**
   * Runs scripts in this machine's namespaces, which finding a socket needs; they change nothing.
   */
  private RemoteHost host(String natRules) throws Exception {
    assumeTrue(Files.exists(Path.of("/proc/net/tcp")) && LocalProgram.find("perl").isPresent());
    StandInHost alone =
        new StandInHost(
            folder, "iptables() { [[ $* == '-w -t nat -S' ]] && echo '%s'; }".formatted(natRules));
    RemoteHost host =
        new RemoteHost(
            "n1",
            folder + "/run",
            new RemoteAccess() {
              @Override
              public LocalProgram asRoot(String script) {
                LocalProgram program = alone.asRoot(script);
                // The guard, which removes rules, stays in a network of its own.
                return script.contains("guard")
                    ? program
                    : LocalProgram.of("bash", "-c", script).withEnvironment(program.environment());
              }

              @Override
              public CommandResult runInServerEnv(Duration limit, List<String> words) {
                throw new UnsupportedOperationException();
              }
            });
    assertEquals(Optional.empty(), alone.connect().release());
    host.connect(new RemoteHost.Addresses("127.0.0.1", "127.0.0.1", OptionalInt.empty()));
    hosts.add(host);
    return host;
  }

  @AfterEach
  void stop() {
    hosts.forEach(host -> assertEquals(Optional.empty(), host.release()));
    listeners.forEach(LocalProgram::kill);
  }

  private long listen(String name, String address, int port) throws IOException {
    Process process =
        LocalProgram.of(
                "perl",
                "-MIO::Socket::INET",
                "-e",
                "$0 = shift; $s = IO::Socket::INET->new(Listen => 1, LocalAddr => shift) or die;"
                    + " $| = 1; print qq(up\\n); <STDIN>",
                name,
                address + ":" + port)
            .start();
    listeners.add(process);
    assertEquals("up", process.inputReader(StandardCharsets.UTF_8).readLine());
    return process.pid();
  }

  @Test
  void is_told_from_another_server_with_the_same_port() throws Exception {
    RemoteHost host = host(NO_RULES);
    int port = FreePorts.allocate();
    long unused = listen("other", "127.0.0.2", port);
    AttachedServer server = new AttachedServer(host, Optional.of("127.0.0.3"), port);

    assertTrue(server.attachForPause().orElseThrow().contains("does not see the process"));
    assertTrue(server.whyNoNetworkFaults(List.of(port)).orElseThrow().contains("to no process"));
    long own = listen("store", "127.0.0.3", port);
    assertEquals(Optional.empty(), server.attachForPause());
    assertEquals(Optional.empty(), server.whyNoNetworkFaults(List.of(port)));
    assertEquals(own + "\n", Files.readString(folder.resolve("run/first")));
  }

  @ParameterizedTest
  @CsvSource({"docker-proxy, true", "rootlessport, false"})
  void is_not_taken_for_the_proxy_of_its_container(String proxy, boolean bypassesRules)
      throws Exception {
    RemoteHost host = host(NO_RULES);
    int port = FreePorts.allocate();
    long unused = listen(proxy, "127.0.0.1", port);
    AttachedServer server = new AttachedServer(host, Optional.empty(), port);

    assertTrue(server.attachForPause().orElseThrow().contains("belongs to " + proxy));
    assertEquals(bypassesRules, server.whyNoNetworkFaults(List.of(port)).isPresent());
  }

  @ParameterizedTest
  @CsvSource({
    "! -i docker0 -p tcp -m tcp --dport 2380 -j DNAT --to-destination 172.17.0.2:2380, true",
    "-d 127.0.0.1/32 -p tcp -m tcp --dport 2380 -j DNAT --to-destination 172.17.0.2:2380, true",
    "-d 127.0.0.9/32 -p tcp -m tcp --dport 2380 -j DNAT --to-destination 172.17.0.2:2380, false",
    "-p tcp -m tcp --dport 23800 -j DNAT --to-destination 172.17.0.2:2380, false"
  })
  void gets_no_network_faults_if_one_of_its_ports_is_forwarded(String rule, boolean isForwarded)
      throws Exception {
    RemoteHost host = host("-A DOCKER " + rule);
    int port = FreePorts.allocate();
    long unused = listen("store", "127.0.0.1", port);

    assertEquals(
        isForwarded,
        new AttachedServer(host, Optional.empty(), port)
            .whyNoNetworkFaults(List.of(port, 2380))
            .filter(why -> why.startsWith("port 2380 of n1 is forwarded"))
            .isPresent());
  }
}
