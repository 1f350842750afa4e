package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.cli.ExitCode;
import minos.generate.Seed;
import minos.local.LocalProgram;
import minos.time.Polling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NeedsEngine
@Tag("long")
@Tag("alone")
@TestInstance(Lifecycle.PER_CLASS)
@DisplayName("A run on machines")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MachinesRunTest {
  private static final String STORE =
      """
      command: perl store.pl {client} {data} {others}
      ports: [client]
      member: "{address}"
      read: {http: "GET http://{address}:{client}/{key}", absent: 404}
      write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
      """;

  @TempDir private Path folder = Path.of(".");

  @SuppressWarnings("NullAway.Init")
  private TestMachines machines;

  @BeforeAll
  void start(@TempDir Path home) throws Exception {
    assumeTrue(
        LocalProgram.find("ssh").isPresent() && LocalProgram.find("docker").isPresent(),
        "needs the programs ssh and docker");
    // Only the real stores, which run at night, use more than three.
    machines = TestMachines.start(home, Boolean.getBoolean("minos.long") ? 6 : 3);
  }

  @AfterAll
  void stop() {
    if (machines != null) {
      machines.close();
    }
  }

  @AfterEach
  void leaves_nothing() {
    assertTrue(
        Polling.until(Duration.ofSeconds(30), () -> machines.leftovers().isEmpty()),
        machines::leftovers);
  }

  private MinosProcess.Ended run(String command) throws Exception {
    return MinosProcess.complete(
        List.of(), folder.resolve("results"), machines.environment(), command.split(" "));
  }

  /** Servers that share nothing, so several of them are a broken store. */
  private String separateServers(String more) throws IOException {
    Files.copy(Path.of("src/test/programs/bare/store.pl"), folder.resolve("store.pl"));
    return "run --system exec --program "
        + Files.writeString(folder.resolve("store.yaml"), STORE + more);
  }

  @Test
  void passes_the_reference_store_and_keeps_the_rules_of_others() throws Exception {
    machines.asRoot("m1", "iptables -A INPUT -s 192.0.2.1 -j DROP");
    MinosProcess.Ended run =
        run(
            "run --hosts m1,m2,m3 --time 15s --faults"
                + " partition-leader,kill-one,partition-client-one");

    assertEquals(ExitCode.VALID, run.exit(), run.said());
    assertTrue(run.said().contains("run --in ssh --hosts m1,m2,m3"), run.said());
    assertTrue(Files.size(folder.resolve("results/latest/nodes/n1/events.jsonl")) > 0);
    machines.asRoot("m1", "iptables -D INPUT -s 192.0.2.1 -j DROP");
  }

  @Test
  @Tag("nightly")
  void finds_a_broken_store_behind_a_jump_host_and_installs_it_once() throws Exception {
    String command =
        separateServers("install: echo once >>/tmp/installed\n")
            + " --hosts far1,far2 --time 2s --faults none";
    MinosProcess.Ended first = run(command);
    MinosProcess.Ended second = run(command);

    assertEquals(ExitCode.INVALID, first.exit(), first.said());
    assertEquals(ExitCode.INVALID, second.exit(), second.said());
    assertEquals("once", machines.asRoot("m2", "cat /tmp/installed"));
    assertEquals("up\n", Files.readString(folder.resolve("results/latest/nodes/n2/server.log")));
  }

  @Test
  @Tag("nightly")
  void kills_a_daemon_too() throws Exception {
    String command = separateServers("") + " --hosts m1 --time 4s --faults kill-one";
    Files.writeString(
        folder.resolve("store.yaml"),
        STORE.replace(
            "perl store.pl {client} {data} {others}",
            "sh -c 'setsid -f perl store.pl {client} $(mktemp -d); sleep 99'"));
    MinosProcess.Ended run = run(command);

    assertEquals(ExitCode.INVALID, run.exit(), run.said());
  }

  @Test
  @Tag("nightly")
  void refuses_a_machine_on_which_the_port_is_taken() throws Exception {
    String command = separateServers("") + " --hosts m1 --faults none";
    Files.writeString(folder.resolve("store.yaml"), STORE.replace("[client]", "[{client: 22}]"));

    assertTrue(run(command).said().contains("minos: m1: another program listens on port 22"));
  }

  @Test
  @Tag("nightly")
  void cuts_all_networks_of_a_machine() throws Exception {
    machines.asRoot("m2", "ip address add 192.0.2.2/32 dev eth0");
    try (MinosProcess run = partitioned()) {
      run.await(
          "a rule for the other address",
          () -> machines.asRoot("m1", "iptables -S").contains("-s 192.0.2.2/32 -j DROP"));
    } finally {
      machines.asRoot("m2", "ip address del 192.0.2.2/32 dev eth0");
    }
  }

  @Test
  @Tag("nightly")
  void cuts_ipv6_too() throws Exception {
    assumeTrue(
        TestMachines.HAS_IPV6 && machines.asRoot("m1", "ip6tables -S || true").contains("INPUT"),
        "needs a kernel that filters IPv6");
    String connect = "timeout 2 bash -c '</dev/tcp/fd00:6::2/22' && echo open || echo cut";
    machines.asRoot("m1", "ip address add fd00:6::1/64 dev eth0 nodad");
    machines.asRoot("m2", "ip address add fd00:6::2/64 dev eth0 nodad");
    try {
      try (MinosProcess run = partitioned()) {
        run.await("no connection", () -> machines.asRoot("m1", connect).equals("cut"));
        run.kill();
      }
      leaves_nothing();

      assertTrue(
          Polling.until(
              Duration.ofSeconds(30), () -> machines.asRoot("m1", connect).equals("open")));
    } finally {
      List.of("m1", "m2")
          .forEach(machine -> machines.asRoot(machine, "ip -6 address flush scope global"));
    }
  }

  @Test
  @Tag("nightly")
  void installs_again_after_another_store() throws Exception {
    String command = separateServers("") + " --hosts m1 --time 1s --faults none";
    for (String version : List.of("one", "two", "one")) {
      Files.writeString(
          folder.resolve("store.yaml"),
          STORE + "name: %s\ninstall: echo %1$s >/tmp/version".formatted(version));

      assertEquals(ExitCode.VALID, run(command).exit());
      assertEquals(version, machines.asRoot("m1", "cat /tmp/version"));
    }
  }

  @Test
  void heals_when_minos_is_killed_during_a_partition() throws Exception {
    try (MinosProcess run = partitioned()) {
      run.kill();
    }
  }

  private MinosProcess partitioned() throws IOException {
    MinosProcess run =
        MinosProcess.start(
            folder.resolve("results"),
            machines.environment(),
            (separateServers("")
                    + " --hosts m1,m2 --time 60s --faults partition-one --fault-interval 6s")
                .split(" "));
    run.await("a partition", () -> machines.asRoot("m1", "iptables -S").contains("DROP"));
    return run;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          guest@m2  | guest@m2: sudo does not work without a password
          nobody@m2 | nobody@m2: cannot log in
          tester@m1 | m1 and tester@m1 both have the address
          m3        | m3: it is not marked as a test machine
          """)
  void names_a_machine_that_is_unfit(String second, String message) throws Exception {
    machines.asRoot("m3", "rm /etc/minos-test-machine");
    MinosProcess.Ended run = run(separateServers("") + " --hosts m1," + second);
    machines.asRoot("m3", "touch /etc/minos-test-machine");

    assertEquals(ExitCode.FAILED, run.exit(), run.said());
    assertTrue(run.said().lines().toList().getLast().startsWith("minos: " + message), run.said());
  }

  @Test
  @Tag("nightly")
  void heals_a_machine_that_is_cut_off_from_minos() throws Exception {
    try (MinosProcess run = partitioned()) {
      machines.asRoot("m1", "iptables -t raw -I PREROUTING -p tcp --dport 22 -j DROP");
      boolean isHealed =
          Polling.until(
              Duration.ofSeconds(40),
              () ->
                  !machines
                      .asRoot("m1", "iptables -S; ls /var/lib/minos")
                      .matches("(?s).*(MINOS|run\\n).*"));
      machines.asRoot("m1", "iptables -t raw -F");

      assertTrue(isHealed, run::said);
      assertNotEquals(ExitCode.VALID, run.exit(), run.said());
    }
  }

  @Test
  @Tag("nightly")
  void heals_when_minos_is_killed_at_any_moment() throws Exception {
    String command =
        separateServers("")
            + " --hosts m1,m2,m3 --time 60s --faults"
            + " partition,pause,kill,packets-delay,packets-rate --fault-schedule dense"
            + " --fault-interval 300ms --seed ";
    for (int seed = 1; seed <= 10; seed++) {
      try (MinosProcess run =
          MinosProcess.start(
              folder.resolve("results"), machines.environment(), (command + seed).split(" "))) {
        run.awaitSaid("starting 3 nodes");
        Polling.pause(Duration.ofMillis(new Seed(seed).below(10_000)));
        run.kill();
      }
      leaves_nothing();
    }
  }

  /** A container that is killed keeps its page cache, so 'off' has to imitate the loss. */
  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({"truncate -s 0, 0, 1 injected", "sync, 2, has kept all writes"})
  void proves_a_power_loss(String loss, int exit, String said) throws Exception {
    String off = "docker exec %2$s %1$s /var/lib/minos/run/unsynced/1; docker kill %2$s";
    MinosProcess.Ended run =
        run(
            separateServers(
                    ("power: {off: '" + off + "', on: 'docker start %2$s'}\n")
                        .formatted(loss, machines.container("{host}")))
                + " --hosts m1 --time 8s --faults power-loss-one");

    assertEquals(exit, run.exit(), run.said());
    assertTrue(run.said().replaceAll("\\s+", " ").contains(said), run.said());
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({
    "nats@2.9.10, 1",
    "nats@2.10.27, 0",
    "redis@7.0.15, 1",
    "etcd@3.5.16 --nodes 3 --time 20s, 0"
  })
  void gives_real_stores_their_verdicts(String system, int exit) throws Exception {
    MinosProcess.Ended run = run("run --hosts m1,m2,m3,m4,m5,m6 --system " + system);

    assertEquals(exit, run.exit(), run.said());
  }
}
