package minos.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What cannot be written is below a file here: for root, too, no folder can be made there. */
@DisplayName("The folder of runs")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DefaultResultsFolderTest {
  @TempDir private Path folder = Path.of(".");
  private Path temporary = Path.of(".");

  @BeforeEach
  void make_a_folder_for_temporary_files() throws IOException {
    temporary = Files.createDirectory(folder.resolve("tmp"));
    Files.writeString(folder.resolve("file"), "");
  }

  @Test
  void is_the_usual_one_where_it_can_be_made() throws IOException {
    Files.createDirectory(temporary.resolve("minos-results-anna"));
    DefaultResultsFolder folders = folders("results");

    assertEquals(folder.resolve("results"), folders.prepareForWriting());
    assertEquals(folder.resolve("results"), folders.forReading());
    assertFalse(Files.exists(folder.resolve("results")), "only a run makes it");
  }

  @Test
  void is_a_temporary_one_where_the_usual_one_cannot_be_written_and_later_commands_find_it() {
    DefaultResultsFolder folders = folders("file/results");

    Path written = folders.prepareForWriting();

    assertEquals(temporary.resolve("minos-results-anna"), written);
    assertTrue(Files.isDirectory(written));
    assertEquals(written, folders.prepareForWriting());
    assertEquals(written, folders("file/results").forReading());
  }

  @Test
  void is_read_where_it_is_as_long_as_nothing_went_to_a_temporary_one() {
    assertEquals(folder.resolve("file/results"), folders("file/results").forReading());
  }

  @Test
  void is_never_behind_a_link_that_somebody_else_may_have_laid() throws IOException {
    Path theirs = Files.createDirectory(folder.resolve("theirs"));
    Files.createSymbolicLink(temporary.resolve("minos-results-anna"), theirs);

    Path written = folders("file/results").prepareForWriting();

    assertNotEquals(theirs.toRealPath(), written.toRealPath());
    Files.delete(written);
  }

  private DefaultResultsFolder folders(String usual) {
    return DefaultResultsFolder.of(folder.resolve(usual).toString(), temporary, "anna");
  }
}
