package minos.store.compose;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.local.CommandResult;
import minos.local.LocalProgram;

/**
 * Calls the locally installed Docker Compose to merge Compose files and fill in their variables.
 * Needs no Docker engine.
 */
public final class InstalledCompose {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private InstalledCompose() {}

  /** Thrown if Compose rejects the file. */
  static final class FileRefused extends IOException {
    FileRefused(String why) {
      super("Docker Compose refuses the file: " + why);
    }
  }

  /** Lazily locates Compose. Skips version 1, which cannot print JSON. */
  private static final class ProgramHolder {
    static final Optional<LocalProgram> PROGRAM =
        Stream.of(LocalProgram.of("docker", "compose"), LocalProgram.of("docker-compose"))
            .filter(program -> {
              CommandResult help = program.withArguments("config", "--help").run(TIMEOUT);
              return help.succeeded() && help.output().contains("--format");
            })
            .findFirst();
  }

  public static boolean exists() {
    return ProgramHolder.PROGRAM.isPresent();
  }

  /**
   * Returns Compose's model of all services as JSON, including services that need a profile.
   *
   * @param files later files override earlier files
   * @throws IOException with the reason if Compose is missing, or refuses the files
   */
  static String resolve(List<Path> files, Map<String, String> variables) throws IOException {
    if (!files.getFirst().getFileSystem().equals(FileSystems.getDefault())) {
      throw new IOException("the file is in a jar");
    }
    LocalProgram compose =
        ProgramHolder.PROGRAM.orElseThrow(
            () -> new IOException("Docker Compose 2 or later is not installed"));
    for (Path file : files) {
      compose = compose.withArguments("--file", file.toAbsolutePath().toString());
    }
    CommandResult result =
        compose
            .withArguments("--profile", "*", "config", "--format", "json")
            .withEnvironment(variables)
            .run(TIMEOUT);
    // Compose prints its warnings before the JSON, so find the first line that begins with "{".
    int jsonStart = ("\n" + result.output()).indexOf("\n{");
    if (!result.succeeded() || jsonStart < 0) {
      Optional<String> lastLine = result.output().strip().lines().reduce((first, last) -> last);
      throw new FileRefused(lastLine.orElse(result.failureMessage()));
    }
    return result.output().substring(jsonStart);
  }
}
