package minos.store.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.host.Host;
import minos.host.cluster.ServerLocation;
import minos.local.CommandResult;
import minos.store.request.RequestSender;
import minos.store.request.TextTemplate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A fault command for a server in a container")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ServerShellTest {
  private static final TextTemplate COMPACT = new TextTemplate("./ctl compact {id}");
  private static final TextTemplate EMPTY = new TextTemplate("rm -r {data}/wal");

  /** Exit codes of docker exec. */
  private static final int REFUSED = 125;

  private static final int NO_PROGRAM = 127;

  @TempDir Path folder = Path.of("");

  @Test
  void runs_there() {
    ServerShell.FinishedCommand compacted = shell(0).run(COMPACT, "n1");

    assertEquals("'./ctl compact n1' succeeded: in n1", compacted.toString());
  }

  @Test
  void never_runs_on_this_machine_because_the_server_is_down() {
    ServerShell.FinishedCommand compacted = shell(REFUSED).run(COMPACT, "n1");

    assertEquals("'./ctl compact n1' failed with exit code 125: in n1", compacted.toString());
  }

  @Test
  void runs_on_this_machine_if_the_image_has_no_shell() throws IOException {
    Files.writeString(folder.resolve("ctl"), "echo on this machine").toFile().setExecutable(true);

    ServerShell.FinishedCommand compacted = shell(NO_PROGRAM).run(COMPACT, "n1");

    assertEquals("'./ctl compact n1' succeeded: on this machine", compacted.toString());
  }

  @Test
  void never_runs_on_this_machine_with_the_data_folder_of_the_container() {
    ServerShell.FinishedCommand emptied = shell(NO_PROGRAM).run(EMPTY, "n1");

    assertTrue(!emptied.succeeded(), emptied::toString);
  }

  /**
   * @param exit code of every command in the container
   */
  private ServerShell shell(int exit) {
    ServerLocation server =
        new ServerLocation("n1", 1, "n1", Path.of("/data"), Map.of(), Map.of(), Set.of());
    return new ServerShell(
        node -> Optional.of(new ExitingHost(node, exit)),
        List.of(server),
        List.of(server),
        new RequestSender(folder, Optional.empty()));
  }

  /** A host on which every program ends with the same exit code. */
  private record ExitingHost(String name, int exit) implements Host {
    @Override
    public CommandResult runInServerEnv(Duration limit, String... words) {
      return new CommandResult(exit, "in " + name);
    }

    @Override
    public String address() {
      return "10.0.0.2";
    }

    @Override
    public String clientAddress() {
      return "10.0.0.1";
    }

    @Override
    public CommandResult run(String script) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void launch(List<String> words) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void writeFile(String folder, String file, String text) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean outlivesServer() {
      return true;
    }
  }
}
