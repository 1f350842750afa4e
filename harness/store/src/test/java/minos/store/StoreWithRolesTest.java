package minos.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.Members;
import minos.cluster.Node;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.secret.Masker;
import minos.time.Attempt;
import minos.time.Polling;
import minos.time.RealTime;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A running store with roles")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class StoreWithRolesTest {
  /** Each part leaves a line in one file. */
  private static final String STORE =
      """
      variables: {step: "echo setup {id}"}
      roles:
        data:
          count: 2
          after: [meta, schema]
          templates: {name: "data {index}"}
          prepare: cat {data}/name >>trace
          command: sleep 1000
          ready: {command: "test -e {data}/.minos-prepared"}
        meta:
          command: sh -c 'sleep 0.3; echo meta >>trace; touch {data}/up; exec sleep 1000'
          ready: {command: "test -e {data}/up"}
          members: automatic
        schema: {command: "sh -c 'sleep 0.3; echo schema >>trace'", after: [meta], once: true}
        extra: {joins: meta}
      clients: data
      setup:
        - {command: "{var.step} >>trace"}
      read: {command: "true"}
      write: {command: "false"}
      """;

  @TempDir private Path folder = Path.of(".");
  private final Time time = new RealTime();

  @Test
  void starts_in_order_and_prepares_each_server_once() throws Exception {
    try (Cluster cluster = start(Map.of())) {
      Node first = cluster.nodes().getFirst();
      first.kill();
      besideLoop(() -> {
        first.start();
        return first;
      });

      assertEquals(
          List.of("meta", "schema", "data", "data", "setup"),
          trace().stream().map(line -> line.replaceFirst(" .*", "")).toList());
      assertTrue(trace().containsAll(List.of("data 1", "data 2", "setup n1")), trace()::toString);
      assertEquals(List.of(), cluster.deaths());
    }
  }

  @Test
  void starts_a_spare_only_when_it_joins() throws Exception {
    try (Cluster cluster = start(Map.of())) {
      Node spare = cluster.nodes().getLast();
      Members members = cluster.members().orElseThrow();
      assertEquals(Node.State.LOST, spare.state());

      besideLoop(() -> members.ask(List.of(new Members.Wish.Add("n5"))));

      assertEquals(Node.State.RUNNING, spare.state());
      assertEquals(List.of("n3", "n5"), members.expected(Deployment.nodeNames(5)));
      assertEquals(List.of("n3", "n5"), cluster.roles().findByName("meta").orElseThrow().nodes());
    }
  }

  @Test
  void does_not_start_if_a_step_fails_and_does_not_repeat_that() throws Exception {
    ClusterFailed failure =
        assertThrows(
            ClusterFailed.class,
            () -> start(Map.of("step", "echo once >>trace; echo no quorum; false")));

    assertTrue(
        String.valueOf(failure.getMessage())
            .matches(
                ".*store.yaml:18: this step of 'setup' failed on n1: .*exit code 1: no quorum"),
        failure::toString);
    assertEquals(1, Collections.frequency(trace(), "once"));
  }

  @Test
  void ends_a_step_at_its_first_failed_command_and_shows_the_error() throws Exception {
    ClusterFailed failure =
        assertThrows(
            ClusterFailed.class,
            () -> start(Map.of("step", "./no-such-ctl enable; echo later")).close());

    assertTrue(
        String.valueOf(failure.getMessage()).matches("(?s).*exit code 127: .*no-such-ctl.*"),
        failure::toString);
    assertEquals(0, Collections.frequency(trace(), "later"));
  }

  @Test
  void hands_a_masked_value_to_later_steps_and_repeats_a_step_after_a_restart() throws Exception {
    String sealedStore =
        """
        roles:
          db: {count: 2, after: keys, command: "sh -c 'echo start {id} >>trace; exec sleep 1000'"}
          keys: {command: sleep 1000, faults: none}
        setup:
          - role: keys
            before: db
            command: sleep 0.3; echo issue >>trace; printf '{"keys":["k%s"]}' 7hq-2zzw-91
            keep: {key-name: /keys/0}
          - {each: start, command: "echo unseal {id} {kept.key-name} >>trace"}
        read: {command: "true"}
        write: {command: "false"}
        """;
    try (Cluster cluster = start(sealedStore, Map.of())) {
      Node second = cluster.nodes().get(1);
      second.kill();
      besideLoop(() -> {
        second.start();
        return second;
      });

      assertTrue(
          Polling.until(
              Duration.ofSeconds(20),
              () -> Collections.frequency(trace(), "unseal n2 k7hq-2zzw-91") == 2));
      assertEquals("issue", trace().getFirst());
      assertEquals(1, Collections.frequency(trace(), "unseal n1 k7hq-2zzw-91"));
      assertEquals("got ***", Masker.mask("got k7hq-2zzw-91"));
    }
  }

  @Test
  void names_a_value_that_an_answer_lacks_without_showing_the_answer() {
    String store =
        """
        command: sleep 1000
        setup: {command: "echo Token: s3cr3t-of-today", keep: {token: "Key: {value}"}}
        read: {command: "true"}
        write: {command: "false"}
        """;

    String message = assertThrows(ClusterFailed.class, () -> start(store, Map.of())).toString();

    assertTrue(message.matches(".*store.yaml:2: .* no value for token; correct 'keep'"), message);
    assertFalse(message.contains("s3cr3t"), message);
  }

  private List<String> trace() throws IOException {
    return Files.readAllLines(folder.resolve("trace"));
  }

  private Cluster start(Map<String, String> variables) throws Exception {
    return start(STORE, variables);
  }

  private Cluster start(String description, Map<String, String> variables) throws Exception {
    Path file = Files.writeString(folder.resolve("store.yaml"), description);
    SystemUnderTest store =
        new ExecSystem()
            .bringing(List.of(file.toString()))
            .choosing(new StoreChoices(variables, Map.of()));
    return store.start(
        new SystemUnderTest.Setup(
            "test", new Deployment("exec", World.PROCESS, 1, List.of(), "").of(store), 1),
        time);
  }

  /** Faults run on threads of their own, and need the event loop meanwhile. */
  private void besideLoop(Callable<Object> work) {
    List<Attempt<Object>> done = new ArrayList<>();
    time.offload(work, done::add);
    assertTrue(time.await(Duration.ofSeconds(60), () -> !done.isEmpty()));
    assertInstanceOf(Attempt.Succeeded.class, done.getFirst());
  }
}
