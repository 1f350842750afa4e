package minos.host.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteNode.RemoteProcess;
import minos.time.Polling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A server on a remote host")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RemoteProcessTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void quotes_only_the_output_of_its_latest_start() throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    try (RemoteOutput output = new RemoteOutput(host, folder.resolve("copy"))) {
      RemoteProcess server = new RemoteProcess(host, output);

      assertEquals("error: no quorum", lastWordsOf(server, "echo", "error: no quorum"));
      assertEquals("none", lastWordsOf(server, "true"));
      assertEquals("listening", lastWordsOf(server, "echo", "listening"));
    } finally {
      assertEquals(Optional.empty(), host.release());
    }
  }

  @Test
  void has_neither_a_greeting_nor_a_warning_about_the_locale_in_its_answers() throws Exception {
    String login =
        "[ -n \"$GREETED\" ] || { echo welcome; export GREETED=1 LC_ALL=xx_XX.UTF-8; }\n";
    RemoteHost host = new StandInHost(folder, login).connect();
    try (RemoteShells shells = new RemoteShells(new StandInHost(folder, ""))) {
      assertEquals(
          "answer", shells.run(Duration.ofSeconds(10), "bash -c 'echo answer'").output().strip());
    } finally {
      assertEquals(Optional.empty(), host.release());
    }
  }

  private String lastWordsOf(RemoteProcess server, String... command) throws FaultNotInjected {
    server.setLaunch(
        new ServerLaunch(
            "", List.of(command), Map.of(), List.of(), folder, List.of(), (kind, name) -> false));
    server.start();
    assertTrue(Polling.until(Duration.ofSeconds(10), server::exitedCleanly));
    return server.logTail();
  }
}
