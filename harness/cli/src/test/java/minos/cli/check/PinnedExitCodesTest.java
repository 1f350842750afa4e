package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.check.Verdict;
import minos.cli.ExitCode;
import minos.cli.TestCommandLine;
import minos.library.HistoryCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

/**
 * Holds the exit code of {@code minos check FILE} for every history that the project has, so that
 * no input stops working unnoticed. {@code -Dfix=true} adds new files to the list; a code that
 * changes on purpose has to be changed there by hand.
 */
@DisplayName("The exit code of a recorded history")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PinnedExitCodesTest {
  private static final Path LIST = Path.of("src/test/resources/exit-codes.tsv");

  private static Map<String, Integer> pinned() throws IOException {
    Map<String, Integer> codes = new TreeMap<>();
    for (String line : Files.readAllLines(LIST)) {
      String[] both = line.split("\t", 2);
      codes.put(both[1], Integer.valueOf(both[0]));
    }
    return codes;
  }

  private static int code(String file) {
    return TestCommandLine.withoutDocker().run("check", file).code();
  }

  @Test
  void stays_what_it_was() throws IOException {
    List<String> changed = new ArrayList<>();
    pinned()
        .forEach((file, was) -> {
          boolean isAbsent = file.startsWith(RecordedFiles.SHARED) && !Files.exists(Path.of(file));
          int is = isAbsent ? was : code(file);
          if (is != was) {
            changed.add("%s: %d, was %d".formatted(file, is, was));
          }
        });

    assertEquals(List.of(), changed);
  }

  @Test
  void is_the_verdict_of_the_library() throws IOException {
    Map<String, Integer> codes = pinned();
    codes.keySet().removeIf(file -> !Files.exists(Path.of(file)));

    assertEquals(
        List.of(),
        codes.entrySet().stream()
            .filter(it -> codeByLibrary(Path.of(it.getKey())) != it.getValue())
            .toList());
  }

  /** Where no model fits, the command asks for an option, and the library says unknown. */
  private static int codeByLibrary(Path file) {
    try {
      Verdict verdict = HistoryCheck.of(file).verdict();
      return verdict.checker().equals("recording")
          ? ExitCode.BAD_ARGUMENTS
          : ExitCode.of(verdict.validity());
    } catch (IOException e) {
      return ExitCode.BAD_ARGUMENTS;
    }
  }

  @Test
  void is_in_the_list() throws IOException {
    Map<String, Integer> codes = pinned();
    if (Boolean.getBoolean("fix")) {
      Stream.concat(RecordedFiles.OWN.stream(), Stream.of(RecordedFiles.SHARED))
          .flatMap(folder -> RecordedFiles.in(folder).stream())
          .forEach(file -> codes.computeIfAbsent(file.toString(), PinnedExitCodesTest::code));
      Files.write(
          LIST,
          codes.entrySet().stream().map(one -> one.getValue() + "\t" + one.getKey()).toList());
    }

    assertEquals(
        List.of(),
        RecordedFiles.OWN.stream()
            .flatMap(folder -> RecordedFiles.in(folder).stream())
            .map(Path::toString)
            .filter(file -> !codes.containsKey(file))
            .toList(),
        "not in the list: run this test with -Dfix=true");
  }
}
