package minos.results.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The reader of a log")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LogLineReaderTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void returns_lines_of_any_length_with_their_ends() throws Exception {
    List<String> lines = List.of("x".repeat(65_535), "", "a" + "é".repeat(100_000), "short");
    Path log = Files.writeString(folder.resolve("log"), String.join("\r\n", lines) + "\r\ncut");

    try (LogLineReader reader = new LogLineReader(log)) {
      long position = 0;
      for (String line : lines) {
        position += line.getBytes(StandardCharsets.UTF_8).length + 2;
        assertEquals(line, reader.next());
        assertEquals(position, reader.position());
      }
      assertEquals("cut", reader.next());
      assertEquals(Files.size(log), reader.position());
      assertNull(reader.next());
    }
  }
}
