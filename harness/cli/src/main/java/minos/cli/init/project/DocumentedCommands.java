package minos.cli.init.project;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds commands in a project's Procfile and README, to suggest to the user. */
public record DocumentedCommands(Path folder) {
  public static final String PROCFILE = "Procfile";

  private static final int SUGGESTIONS_MAX = 12;
  private static final int FIRST_PORT = 5000;
  private static final int PORT_STEP = 100;
  private static final String PROMPT_OR_BACKTICKS = "^([$>] |`+)|`+$";

  /**
   * Matches a common start command ({@code ./start.sh}, {@code go run .}), or a command with an
   * argument that looks like a port ({@code ./server 8001}). Variable assignments such as {@code
   * ID=1} may precede either.
   */
  private static final Pattern START_COMMAND =
      Pattern.compile(
          "(\\w+=\\S+ +)*(\\S*(start|run|cluster)\\S*\\.sh|npm start|(go|cargo) run|\\S+ --?config"
              + "|(\\.?/|\\$?\\w+/|(python3?|java|node) ).*\\b\\d{4,5})\\b.*");

  /** The commands of a Procfile, each with the {@code PORT} that the tool foreman would set. */
  public static List<String> readProcfile(Path file) throws IOException {
    List<String> entries = lines(file).filter(line -> line.matches("[\\w-]+:.+")).toList();
    return IntStream.range(0, entries.size())
        .mapToObj(i ->
            "export PORT=%d; %s"
                .formatted(FIRST_PORT + PORT_STEP * i, entries.get(i).split(":", 2)[1].strip()))
        .toList();
  }

  /**
   * Returns the commands that may start servers, followed by the {@code curl} and {@code grpcurl}
   * commands. If there is a Procfile, the word "Procfile" is returned instead of the start
   * commands.
   */
  public List<String> find() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String name : List.of("README.md", "README", "README.rst", "README.txt", "readme.md")) {
      if (lines.isEmpty() && Files.isRegularFile(folder.resolve(name))) {
        lines(folder.resolve(name))
            .map(line -> line.replaceAll(PROMPT_OR_BACKTICKS, ""))
            .distinct()
            .forEach(lines::add);
      }
    }
    Stream<String> startCommands =
        Files.isRegularFile(folder.resolve(PROCFILE))
            ? Stream.of(PROCFILE)
            : lines.stream().filter(START_COMMAND.asMatchPredicate());
    Stream<String> requests =
        lines.stream().filter(line -> line.matches("(grp)?curl .*(localhost|127\\.0\\.0\\.1).*"));
    return Stream.concat(startCommands.limit(SUGGESTIONS_MAX), requests.limit(SUGGESTIONS_MAX))
        .toList();
  }

  /** A file's stripped lines; one that ends with a backslash is joined with the next. */
  private static Stream<String> lines(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
        .replaceAll("\\\\\\r?\\n\\s*", " ")
        .lines()
        .map(String::strip);
  }
}
