package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The command of a watched server")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ServerCommandTest {

  @ParameterizedTest
  @CsvSource({
    "cargo run -- 81 > log 2>&1 &, target/debug/kv 81, cargo run -- 81",
    "cd n1 && ID=1 python kv.py, /opt/python3.13 kv.py, python kv.py",
    "./start.sh, ./kv, ./kv",
    "./launch 1, ./kv 81, ./kv 81",
    "./kv $PORT, ./kv 5000, ./kv 5000"
  })
  void stays_as_it_was_typed_if_that_has_all_its_arguments(String typed, String seen, String kept) {
    assertEquals(
        kept,
        String.join(" ", ServerCommand.preferUserCommand(typed, List.of(seen.split(" ", -1)))));
  }

  @Test
  void gets_a_question_if_the_start_has_built_it(@TempDir Path project) throws IOException {
    Instant built = Files.getLastModifiedTime(Files.createFile(project.resolve("kv"))).toInstant();

    assertEquals(
        1, ServerCommand.openQuestions("./kv {client}", project, built.minusSeconds(1)).count());
    assertEquals(
        0, ServerCommand.openQuestions("./kv {client}", project, built.plusSeconds(1)).count());
  }

  @Test
  void names_a_class_path_from_the_project() {
    assertEquals(
        "a/conf:a/lib/*:/usr/x.jar",
        ServerCommand.rebaseClassPath(Path.of("/p"), Path.of("/p/a"), "conf:lib/*:/usr/x.jar"));
  }
}
