package minos.store.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Capability;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.host.cluster.ServerLocation;
import minos.store.ExecSystem;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.store.request.RequestSender;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A fault in a store description")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultCommandInjectorTest {
  /** Its server does nothing at all. */
  private static final String STORE =
      """
      command: sleep 1000
      read: {command: "true"}
      write: {command: "true"}
      faults:
      """;

  private static final Node NODE = new IdleNode();

  /** A node that is always running. */
  private static class IdleNode implements Node {
    @Override
    public String name() {
      return "n1";
    }

    @Override
    public void kill() {}

    @Override
    public void start() {}

    @Override
    public void pause() {}

    @Override
    public void resume() {}

    @Override
    public State state() {
      return State.RUNNING;
    }
  }

  /** Still runs when it is first polled, and is gone from then on. */
  private static final class ExitingNode extends IdleNode {
    private int polls;
    private boolean wasRestarted;

    @Override
    public void start() {
      wasRestarted = state() == State.GONE;
    }

    @Override
    public State state() {
      return wasRestarted || polls++ == 0 ? State.RUNNING : State.GONE;
    }
  }

  @TempDir private Path folder = Path.of(".");

  @Test
  void keeps_the_output_of_its_command_as_evidence() throws Exception {
    FaultCommandInjector faults = faults("compact: echo compacted {id}");

    assertEquals(
        List.of("n1: 'echo compacted n1' succeeded: compacted n1"),
        faults.inject("compact", NODE).observations());
    assertEquals(List.of("n1: compact has ended"), faults.heal("compact", NODE).observations());
  }

  @Test
  void may_need_a_proof_that_comes_later_and_a_command_that_ends_it() throws Exception {
    FaultCommandInjector faults =
        faults(
            """
            compact:
                command: (sleep 0.3; echo full >{data}/state) >/dev/null 2>&1 &
                proof: cat {data}/state
                heal: rm -v {data}/state
            """);

    List<String> evidence = faults.inject("compact", NODE).observations();
    List<String> healed = faults.heal("compact", NODE).observations();

    assertTrue(evidence.getLast().startsWith("proof: n1: 'cat "), evidence::toString);
    assertTrue(evidence.getLast().endsWith(" succeeded: full"), evidence::toString);
    assertTrue(healed.getFirst().contains("removed"), healed::toString);
  }

  @Test
  void restarts_a_server_that_exits_just_after_the_command_has_returned() throws Exception {
    FaultCommandInjector faults = faults("leave: {command: 'true', crashes: true}");
    ExitingNode node = new ExitingNode();
    faults.inject("leave", node);

    faults.heal("leave", node);

    assertTrue(node.wasRestarted);
  }

  @Test
  void has_not_happened_if_its_command_fails() throws Exception {
    FaultCommandInjector faults = faults("compact: echo no space >&2; exit 3");

    FaultNotInjected e = assertThrows(FaultNotInjected.class, () -> faults.inject("compact", NODE));

    assertEquals(
        "n1: 'echo no space >&2; exit 3' failed with exit code 3: no space", e.getMessage());
  }

  @Test
  void is_listed_with_its_command() throws Exception {
    SystemUnderTest with = store(STORE + "  compact: ./ctl compact {id}\n");
    SystemUnderTest without = store(STORE.replace("faults:\n", ""));

    assertEquals(Map.of("compact", "runs ./ctl compact {id}"), with.customFaults());
    assertTrue(
        without
            .lacks(World.PROCESS)
            .getOrDefault(Capability.CUSTOM_FAULTS, "")
            .endsWith("defines no 'faults'"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "kill: ./ctl | 5: 'kill' is the name of a fault or operation of Minos; use another name for"
            + " this fault",
        "compact: ./ctl {port} | 5: 'compact' has the unknown placeholder {port}; known here: {id},"
            + " {number}, {address}, {data}, {ip}; ports must be listed in 'ports:'",
        "compact: {proof: ./ctl} | 5: 'command' is missing; add it, such as 'command: ./ctl compact"
            + " {id}'",
        "compact: {command: ./ctl, prof: ./ctl} | 5: unknown key 'prof'; did you mean" + " 'proof'?"
      })
  void is_refused_with_its_line_if_it_has_a_mistake(String yaml, String message) {
    Exception e = assertThrows(IllegalArgumentException.class, () -> store(STORE + "  " + yaml));

    assertEquals(folder.resolve("store.yaml") + ":" + message, e.getMessage());
  }

  private FaultCommandInjector faults(String yaml) throws Exception {
    Path file = Files.writeString(folder.resolve("store.yaml"), STORE + "  " + yaml + "\n");
    StoreDescription store = StoreDescriptionParser.read(file);
    ServerLocation server =
        new ServerLocation("n1", 1, "127.0.0.1", folder, Map.of(), Map.of(), Set.of());
    return new FaultCommandInjector(
        store,
        new ServerShell(
            node -> Optional.empty(),
            List.of(server),
            List.of(server),
            new RequestSender(folder, Optional.empty())));
  }

  private SystemUnderTest store(String yaml) throws Exception {
    String file = Files.writeString(folder.resolve("store.yaml"), yaml).toString();
    return new ExecSystem().bringing(List.of(file));
  }
}
