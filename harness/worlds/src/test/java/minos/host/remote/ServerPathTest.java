package minos.host.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.text.BundledText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A path of a server in another container")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ServerPathTest {
  @TempDir private Path folder = Path.of(".");

  private CommandResult resolve(String path) throws IOException {
    Files.createDirectories(folder.resolve("root/var"));
    Files.createDirectories(folder.resolve("root/state"));
    Files.createSymbolicLink(folder.resolve("root/var/run"), Path.of("/state"));
    Files.createSymbolicLink(folder.resolve("root/var/up"), Path.of("../../../var/run"));
    Files.createSymbolicLink(folder.resolve("root/loop"), Path.of("/loop"));
    Path node =
        Files.writeString(folder.resolve("node"), BundledText.read(RemoteHost.class, "node.sh"));
    return LocalProgram.of("bash", node.toString(), "resolve", folder + "/root", path)
        .run(Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @CsvSource({
    "/var/run/new folder/a.conf, /state/new folder/a.conf",
    "/var/up, /state",
    "/var/./log, /var/log",
    "/, /"
  })
  void follows_links_from_the_root_of_the_server(String path, String file) throws IOException {
    assertEquals(folder + "/root" + file + "\n", resolve(path).output());
  }

  @Test
  void is_refused_if_links_form_a_loop() throws IOException {
    assertEquals(new CommandResult(1, ""), resolve("/loop/file"));
  }
}
