package minos.host.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import minos.cluster.StoredFiles;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The files of a node with two data folders")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DataFolderFilesTest {
  @Test
  void are_listed_changed_and_wiped_in_both(@TempDir Path first, @TempDir Path second)
      throws Exception {
    Files.writeString(first.resolve("log"), "abc");
    Files.writeString(first.resolve("other"), "abc");
    Files.writeString(second.resolve("1"), "def");
    SequencedMap<String, Path> folders = new LinkedHashMap<>();
    folders.put("", first);
    folders.put("/wal/", second);
    StoredFiles files =
        new DataFolderFiles(folders, (kind, name) -> name.matches("log|/wal/.*"), false);

    files.write("/wal/1", 1, new byte[] {'X'});
    files.truncate("log", 1);

    assertEquals(List.of("log", "/wal/1"), files.list(StoredFiles.Kind.LOG));
    assertEquals("dXf", Files.readString(second.resolve("1")));
    assertEquals(1, files.read("log").length);
    assertEquals(3, files.wipe());
  }
}
