package minos.docker.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("An engine behind SSH")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class SshTunnelTest {
  private static final Path HERE = Path.of("/tmp/here.sock");

  @Test
  void has_its_usual_socket_carried_here_by_ssh() {
    List<String> words = SshTunnel.sshCommand(URI.create("ssh://anna@far:2222"), HERE);

    assertEquals("ssh", words.getFirst());
    assertEquals(
        List.of("-L/tmp/here.sock:/var/run/docker.sock", "ssh://anna@far:2222"),
        words.subList(words.size() - 3, words.size() - 1));
  }

  @Test
  void may_have_another_socket() {
    List<String> words = SshTunnel.sshCommand(URI.create("ssh://far/run/user/7/docker.sock"), HERE);

    assertEquals(
        List.of("-L/tmp/here.sock:/run/user/7/docker.sock", "ssh://far"),
        words.subList(words.size() - 3, words.size() - 1));
  }

  @Test
  void is_refused_where_it_names_no_host() {
    assertThrows(IOException.class, () -> SshTunnel.to(URI.create("ssh:///run/docker.sock")));
  }
}
