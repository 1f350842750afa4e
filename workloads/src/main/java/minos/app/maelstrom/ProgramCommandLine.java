package minos.app.maelstrom;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.local.ShellText;

/** Converts a command with arguments to the value of {@code --program}. */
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
    return ShellText.words(Stream.concat(Stream.of(typed), arguments.stream()).toList());
  }
}
