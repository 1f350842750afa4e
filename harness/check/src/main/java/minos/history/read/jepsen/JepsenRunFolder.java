package minos.history.read.jepsen;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder in which Jepsen stores a run. It holds copies of the history in several formats, and a
 * subhistory per key.
 */
public final class JepsenRunFolder {
  /** The files with the whole history, the most detailed one first. */
  private static final List<String> HISTORY_FILES =
      List.of(
          "history.edn",
          "history.edn.gz",
          "history.txt",
          "history.txt.gz",
          "jepsen.log",
          "jepsen.log.gz");

  private static final List<String> OTHER_RUN_FILES =
      List.of("results.edn", "test.jepsen", "test.fressian", "independent");

  /** A start time, such as {@code 20210226T233901.000Z}, or the name of a link to a run. */
  private static final Pattern RUN_NAME = Pattern.compile("\\d{8}T\\d{6}.*|latest|current");

  private JepsenRunFolder() {}

  /** The history file of the run; empty if the folder is not one of Jepsen's. */
  public static Optional<Path> historyFile(Path folder) {
    long knownFileCount =
        Stream.concat(HISTORY_FILES.stream(), OTHER_RUN_FILES.stream())
            .filter(name -> Files.exists(folder.resolve(name)))
            .count();
    // A run that ended early has only its own log and the logs of its nodes.
    boolean isNamedLikeRun =
        Files.exists(folder.resolve("jepsen.log"))
            && RUN_NAME
                .matcher(String.valueOf(folder.toAbsolutePath().normalize().getFileName()))
                .matches();
    boolean isRunFolder = knownFileCount >= 2 || isNamedLikeRun;
    return isRunFolder
        ? HISTORY_FILES.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst()
        : Optional.empty();
  }

  /** The verdict that Jepsen stored next to a history; empty if there is none or no checker ran. */
  public static Optional<JepsenResults> results(Path history) {
    return Optional.ofNullable(history.toAbsolutePath().getParent())
        .flatMap(folder -> JepsenResults.read(folder.resolve("results.edn")))
        .filter(results -> !ranNoChecker(results));
  }

  private static boolean ranNoChecker(JepsenResults results) {
    return results.validity().equals("unknown") && results.failedCheckers().isEmpty();
  }

  /** Whether a file is {@code test.jepsen}, or the {@code test.fressian} of older versions. */
  public static boolean isBinary(byte[] firstBytes, String name) {
    return name.endsWith(".fressian")
        || new String(firstBytes, StandardCharsets.ISO_8859_1).startsWith("JEPSEN\0");
  }
}
