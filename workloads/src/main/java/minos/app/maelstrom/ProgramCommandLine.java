package minos.app.maelstrom;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cli.BadArguments;

/**
 * Converts a command with arguments to the value of {@code --program}, and to a line for a shell.
 */
final class ProgramCommandLine {
  private ProgramCommandLine() {}

  /**
   * Returns the value of {@code --program}.
   *
   * @param file as in Maelstrom's {@code --bin}, which does not search the PATH
   */
  static String of(String file, List<String> arguments) throws BadArguments {
    Path program = Path.of(file);
    BadArguments.unless(Files.isRegularFile(program), "--bin " + file + ": there is no such file");
    BadArguments.unless(
        Files.isExecutable(program),
        "--bin %s: the file is not executable; run: chmod +x %s".formatted(file, file));
    String typed = program.getParent() == null ? "./" + file : file;
    return line(Stream.concat(Stream.of(typed), arguments.stream()).toList());
  }

  /** Joins words to one line, with quotation marks if necessary. */
  static String line(List<String> words) {
    return words.stream().map(ProgramCommandLine::quoted).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\"'\"'") + "'";
  }
}
