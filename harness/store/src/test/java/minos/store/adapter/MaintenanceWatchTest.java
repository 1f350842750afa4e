package minos.store.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import minos.cluster.StoreEvent.Kind;
import minos.cluster.StoredFiles;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The watch on maintenance")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MaintenanceWatchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcdserver: saved snapshot at index 101 | SNAPSHOT
          DB saved on disk | SNAPSHOT
          etcdserver: applying snapshot at index 4000... | SNAPSHOT_INSTALL
          installed snapshot at index 7 | SNAPSHOT_INSTALL
          wal: segmented wal file /d/1.wal is created | LOG_ROLL
          mvcc: finished scheduled compaction at 9 | COMPACTION
          etcdserver: snapshot count = 100 |
          etcdserver: recovered store from snapshot at index 5 |
          failed to install snapshot |
          received no snapshot |
          """)
  void knows_the_usual_words(String line, @Nullable Kind expected) {
    assertEquals(Optional.ofNullable(expected), MaintenanceWatch.kindOf(line));
  }

  @Test
  void tells_a_new_log_file_from_one_that_was_rewritten(@TempDir Path folder) throws IOException {
    BiPredicate<StoredFiles.Kind, String> layout = (kind, name) -> name.endsWith(kind.label());
    Files.writeString(folder.resolve("1.log"), "a");
    MaintenanceWatch.Listing first = MaintenanceWatch.Listing.of(folder, layout).orElseThrow();
    Files.writeString(folder.resolve("1.log"), "ab");
    Files.writeString(folder.resolve("2.log"), "c");
    MaintenanceWatch.Listing rolled = MaintenanceWatch.Listing.of(folder, layout).orElseThrow();
    Files.writeString(folder.resolve("snapshot"), "abc");
    Files.move(
        Files.writeString(folder.resolve("new"), ""),
        folder.resolve("2.log"),
        StandardCopyOption.REPLACE_EXISTING);

    assertEquals(List.of(Kind.LOG_ROLL), rolled.eventsSince(first));
    assertEquals(
        List.of(Kind.SNAPSHOT, Kind.COMPACTION),
        MaintenanceWatch.Listing.of(folder, layout).orElseThrow().eventsSince(rolled));
  }
}
