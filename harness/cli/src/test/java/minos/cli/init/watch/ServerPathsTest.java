package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerPathsTest {
  @Test
  void gives_a_first_server_the_data_option_of_the_others() {
    assertEquals(
        List.of("kv --dir {data}", "kv --dir {data} -j"),
        ServerPaths.withDataOption(List.of("kv", "kv --dir {data} -j")));
    assertEquals(List.of("kv", "kv -j"), ServerPaths.withDataOption(List.of("kv", "kv -j")));
  }

  @Test
  void moves_a_written_file_into_the_data_folder_and_runs_the_server_there(@TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("1.db"), RequestProbe.PROBE_VALUE);
    ServerPaths paths =
        new ServerPaths(
            new WatchedServer(List.of(), List.of(), folder, List.of(), Optional.empty()),
            folder,
            Instant.EPOCH);

    assertEquals(
        "kv --filename {data}/1.db", paths.replaceDataPaths("kv --filename 1.db", List.of()));
    assertTrue(paths.detectWorkingFolderData());
  }

  @Test
  void keeps_two_data_files_of_the_same_name_apart(@TempDir Path folder) {
    ServerPaths paths =
        new ServerPaths(
            new WatchedServer(List.of(), List.of(), folder, List.of(), Optional.empty()),
            folder,
            Instant.EPOCH);

    assertEquals(
        "kv {data}/a.db {data}/2-a.db",
        paths.replaceDataPaths("kv wal/a.db state/a.db", List.of("kv wal/b.db state/b.db")));
  }

  @Test
  void does_not_take_a_part_of_a_number_for_a_port(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("kv.conf"), "port=7000");
    Files.writeString(folder.resolve("limits.conf"), "keys=17000 bytes=70000");
    WatchedServer server =
        new WatchedServer(List.of(), List.of(), folder, List.of(7000), Optional.empty());
    ServerPaths paths = new ServerPaths(server, folder, Instant.MAX);

    assertEquals(
        List.of(folder.resolve("kv.conf")),
        new ConfigFiles(server, paths, server.ports()).namedBy("kv kv.conf limits.conf"));
  }

  @Test
  void follows_a_file_that_includes_the_one_with_the_port(@TempDir Path folder) throws IOException {
    Path main = Files.writeString(folder.resolve("main.conf"), "include main.conf net.conf");
    Path included = Files.writeString(folder.resolve("net.conf"), "port 7000");
    WatchedServer server =
        new WatchedServer(List.of(), List.of(), folder, List.of(7000), Optional.empty());
    ServerPaths paths = new ServerPaths(server, folder, Instant.MAX);

    assertEquals(
        List.of(main, included),
        new ConfigFiles(server, paths, server.ports()).namedBy("kv main.conf"));
  }

  @Test
  void finds_a_folder_with_a_blank_and_one_that_the_server_has_entered(@TempDir Path root)
      throws IOException {
    Path folder = Files.createDirectories(root.resolve("my store/db"));
    Files.writeString(folder.resolve("log"), RequestProbe.PROBE_VALUE);
    ServerPaths paths =
        new ServerPaths(
            new WatchedServer(List.of(), List.of(), folder, List.of(), Optional.empty()),
            folder,
            Instant.EPOCH);

    assertEquals(
        "db --dir {data} '{data}/log'",
        paths.replaceDataPaths("db --dir db '" + folder + "/log'", List.of()));
  }
}
