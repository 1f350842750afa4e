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

/** Docker Compose on this machine, which resolves a file without an engine. */
public final class InstalledCompose {

  private static final Duration LIMIT = Duration.ofSeconds(20);

  private InstalledCompose() {}

  /** Compose has read the file, and does not accept it. */
  static final class FileRefused extends IOException {
    FileRefused(String why) {
      super("Docker Compose refuses the file: " + why);
    }
  }

  /** Delays the search until a compose file is read. Version 1 cannot print JSON. */
  private static final class Found {
    static final Optional<LocalProgram> PROGRAM =
        Stream.of(LocalProgram.of("docker", "compose"), LocalProgram.of("docker-compose"))
            .filter(program -> {
              CommandResult help = program.and("config", "--help").run(LIMIT);
              return help.succeeded() && help.output().contains("--format");
            })
            .findFirst();
  }

  public static boolean exists() {
    return Found.PROGRAM.isPresent();
  }

  /**
   * The model of all services, also of those behind profiles, as JSON.
   *
   * @param files later ones override earlier ones
   * @throws IOException with the reason if Compose is missing, or refuses the files
   */
  static String resolve(List<Path> files, Map<String, String> variables) throws IOException {
    if (!files.getFirst().getFileSystem().equals(FileSystems.getDefault())) {
      throw new IOException("the file is in a jar");
    }
    LocalProgram compose =
        Found.PROGRAM.orElseThrow(
            () -> new IOException("Docker Compose 2 or later is not installed"));
    for (Path file : files) {
      compose = compose.and("--file", file.toAbsolutePath().toString());
    }
    CommandResult result =
        compose.and("--profile", "*", "config", "--format", "json").with(variables).run(LIMIT);
    // Its warnings come first.
    int begin = ("\n" + result.output()).indexOf("\n{");
    if (!result.succeeded() || begin < 0) {
      throw new FileRefused(
          result.output().strip().lines().reduce((first, last) -> last).orElse(result.failure()));
    }
    return result.output().substring(begin);
  }
}
