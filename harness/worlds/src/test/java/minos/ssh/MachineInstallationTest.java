package minos.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.cluster.StartProgress;
import minos.host.remote.RemoteHost;
import minos.host.remote.StandInHost;
import minos.local.FileArchives;
import minos.local.LocalProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The copy of a store on a machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MachineInstallationTest {
  @TempDir private Path folder = Path.of(".");

  private Path copy(String file) {
    return folder.resolve("stores/small").resolve(file);
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  @BeforeEach
  void write_a_project() {
    assertTrue(
        LocalProgram.of(
                "sh",
                "-c",
                "mkdir project && cd project && umask 022 && touch store.py && umask 077"
                    + " && mkdir certs && echo secret >'certs/node 1.key' && echo old >settings")
            .inFolder(folder)
            .run(Duration.ofSeconds(10))
            .succeeded());
  }

  private RemoteHost install(String script) throws Exception {
    RemoteHost host = new StandInHost(folder, "").connect();
    Path project = folder.resolve("project");
    MachineInstallation.of("small", project, FileArchives.projectFiles(project), script)
        .ensureInstalled(
            List.of(new MachineInstallation.Target(host, "0:0")),
            folder.resolve("files.tar"),
            StartProgress.NONE);
    return host;
  }

  @Test
  void keeps_private_files_private_and_only_during_a_run() throws Exception {
    for (int run = 1; run <= 2; run++) {
      RemoteHost host = install("echo once >>../installed");

      assertEquals("rw-------", mode(copy("certs/node 1.key")));
      assertEquals("rwx------", mode(copy("certs")));
      assertEquals(Optional.empty(), host.release());
      assertFalse(Files.exists(copy("certs/node 1.key")));
      assertEquals("rw-r--r--", mode(copy("store.py")));
    }
    assertEquals("once\n", Files.readString(copy("../installed")));
  }

  @Test
  void keeps_what_the_script_has_made_of_private_files() throws Exception {
    for (int run = 1; run <= 2; run++) {
      RemoteHost host = install("sleep 0.02; echo new >settings; umask 077; touch generated");

      assertEquals(Optional.empty(), host.release());
      assertEquals("new\n", Files.readString(copy("settings")));
      assertTrue(Files.exists(copy("generated")));
    }
  }

  @Test
  void is_replaced_when_a_file_becomes_private() throws Exception {
    assertEquals(Optional.empty(), install("").release());
    Files.setPosixFilePermissions(
        folder.resolve("project/store.py"), PosixFilePermissions.fromString("rw-------"));
    RemoteHost host = install("");

    assertEquals("rw-------", mode(copy("store.py")));
    assertEquals(Optional.empty(), host.release());
  }
}
