package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import minos.store.compose.ComposeFile;
import minos.store.parse.StoreDescriptionParser;
import minos.text.TextFiles;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A file that a user has written")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FileEncodingTest {
  private static final String TEXT = "# first\r\n# für\r\n";

  @TempDir private Path folder = Path.of(".");

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void is_read_with_or_without_a_byte_order_mark(String encoding) throws IOException {
    assertEquals(TEXT, TextFiles.read(saved(TEXT, encoding)));
    assertEquals(TEXT, TextFiles.read(saved("\uFEFF" + TEXT, encoding)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"suite --list", "run --in sim --fault-script"})
  void is_refused_with_its_line_if_it_is_in_a_code_page(String command) throws IOException {
    Path file = saved(TEXT, "windows-1252");

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker().run((command + " " + file).split(" ", -1));

    assertEquals(254, result.code(), result.err());
    assertTrue(result.err().contains(file + ":2: not UTF-8"), result.err());
  }

  @Test
  void is_refused_in_the_same_way_as_a_description_or_compose_file() throws IOException {
    Path file = saved(TEXT, "windows-1252");

    assertThrows(TextFiles.EncodingException.class, () -> StoreDescriptionParser.read(file));
    assertThrows(TextFiles.EncodingException.class, () -> ComposeFile.read(file, Map.of()));
  }

  private Path saved(String text, String encoding) throws IOException {
    return Files.writeString(folder.resolve("file"), text, Charset.forName(encoding));
  }
}
