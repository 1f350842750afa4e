package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.cli.init.project.DescriptionText;
import minos.host.syscall.RecordedProgram.FileUse;
import minos.host.syscall.RecordedProgram.UseKind;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchedFilesTest {
  @ParameterizedTest
  @CsvSource({"SYNCED, true", "WRITTEN, false"})
  void takes_a_synced_file_for_the_log_but_never_the_output(
      UseKind use, boolean hasLog, @TempDir Path folder) throws IOException {
    Path output = Files.writeString(folder.resolve("raft.log"), "put " + RequestProbe.PROBE_VALUE);
    Path wal = Files.writeString(folder.resolve("wal"), "encoded");
    ServerPaths paths =
        new ServerPaths(
            new WatchedServer(List.of(), List.of(), folder, List.of(), Optional.empty()),
            folder,
            Instant.EPOCH);
    assertTrue(paths.detectWorkingFolderData());
    DescriptionText text = new DescriptionText();

    new WatchedFiles(List.of(paths), List.of(new FileUse(use, wal)), Set.of(output)).describe(text);

    assertEquals(hasLog, text.toString().contains("log: '{data}/wal'"), text::toString);
    assertFalse(text.toString().contains("raft.log"), text::toString);
  }
}
