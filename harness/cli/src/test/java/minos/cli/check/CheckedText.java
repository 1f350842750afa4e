package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.cli.TestCommandLine;
import org.jspecify.annotations.Nullable;

/** The answer of {@code minos check} to a history that a test gives as text. */
record CheckedText(int code, String said) {
  /**
   * @param options separated by blanks; may be null
   */
  static CheckedText of(Path file, @Nullable String options, String text) throws IOException {
    Files.writeString(file, text);
    List<String> words = new ArrayList<>(List.of("check", file.toString()));
    words.addAll(options == null ? List.of() : List.of(options.split(" ", -1)));
    TestCommandLine.Result result =
        TestCommandLine.withoutDocker().run(words.toArray(String[]::new));
    return new CheckedText(result.code(), (result.err() + result.out()).replaceAll("\\s+", " "));
  }

  /**
   * Converts operations that run one after another to EDN. They are separated by semicolons, and
   * each is {@code process f argument > type result}; further fields follow a {@code +}. Without
   * the part from {@code >} on, it is ok and returns its argument.
   */
  static String edn(String operations) {
    StringBuilder edn = new StringBuilder();
    for (String operation : operations.split(";", -1)) {
      String[] fields = (operation + "+").split("\\+", -1);
      String[] halves = fields[0].strip().split(" > ", -1);
      String[] begin = halves[0].split(" ", 3);
      String[] end = halves.length > 1 ? halves[1].split(" ", 2) : new String[] {"ok"};
      String event = "{:process %s :f :%s :type :%s :value %s %s}%n";
      edn.append(event.formatted(begin[0], begin[1], "invoke", begin[2], fields[1]));
      edn.append(
          event.formatted(
              begin[0], begin[1], end[0], end.length > 1 ? end[1] : begin[2], fields[1]));
    }
    return edn.toString();
  }

  void assertIs(int expected, String part) {
    assertEquals(expected, code, said);
    assertTrue(said.contains(part), said);
  }
}
