package minos.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.history.read.jepsen.JepsenResults;
import minos.results.VerdictJson;

/**
 * The folder in which Jepsen stores a run. It has the same history several times: in several
 * formats, and once more for each key.
 */
public final class JepsenRunFolder {
  /** The files with the whole history, the most detailed one first. */
  private static final List<String> HISTORIES =
      List.of(
          "history.edn",
          "history.edn.gz",
          "history.txt",
          "history.txt.gz",
          "jepsen.log",
          "jepsen.log.gz");

  private static final List<String> OTHERS =
      List.of("results.edn", "test.jepsen", "test.fressian", "independent");

  private JepsenRunFolder() {}

  /** The history file of the run; empty if the folder is not one of Jepsen's. */
  public static Optional<Path> history(Path folder) {
    long known =
        Stream.concat(HISTORIES.stream(), OTHERS.stream())
            .filter(name -> Files.exists(folder.resolve(name)))
            .count();
    return known < 2
        ? Optional.empty()
        : HISTORIES.stream().map(folder::resolve).filter(Files::isRegularFile).findFirst();
  }

  /** The verdict that Jepsen stored beside a history; empty without one, or if no checker ran. */
  public static Optional<JepsenResults> results(Path history) {
    return Optional.ofNullable(history.toAbsolutePath().getParent())
        .flatMap(folder -> JepsenResults.read(folder.resolve("results.edn")))
        .filter(theirs -> !theirs.validity().equals("unknown") || !theirs.checkers().isEmpty());
  }

  /** Compares a verdict with that of Jepsen, for the verdict's line. */
  public static String comparison(JepsenResults theirs, Validity validity) {
    String checkers =
        theirs.checkers().isEmpty() ? "" : " (" + String.join(", ", theirs.checkers()) + ")";
    if (VerdictJson.agrees(theirs, validity)) {
      return " · Jepsen's results.edn agrees";
    }
    if (theirs.fields().size() == 1) {
      return " · Jepsen's results.edn has no checker's result";
    }
    if (theirs.hasStatelessModel()) {
      return " · Jepsen's results.edn is of a model without state, which accepts every history";
    }
    return theirs.ofWorkload().equalsIgnoreCase(validity.name())
        ? " · Jepsen's results.edn agrees about the workload, but is "
            + theirs.validity()
            + checkers
        : " · Jepsen's results.edn differs: " + theirs.validity() + checkers;
  }
}
