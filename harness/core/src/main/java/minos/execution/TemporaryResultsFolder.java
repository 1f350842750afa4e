package minos.execution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import minos.local.Folders;
import minos.outcome.Outcome;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.results.VerdictJson;

/**
 * A temporary folder for runs; their files are deleted unless they are moved to the user's results.
 */
public record TemporaryResultsFolder(Path folder) implements AutoCloseable {
  public static TemporaryResultsFolder create() throws FileAccessException {
    Path parent = Path.of(System.getProperty("java.io.tmpdir"));
    return new TemporaryResultsFolder(
        FileAccessException.writeOrThrow(
            parent, path -> Files.createTempDirectory(path, "minos-runs")));
  }

  /**
   * Moves a run that stopped at its violation to the user's results, and updates its stored paths.
   *
   * @param shrinkNote describes how the run was shrunk; see {@link RunInfo#withShrinkNote(String)}
   */
  public FinishedRun moveToResults(FinishedRun finished, String shrinkNote, Path results)
      throws FileAccessException {
    RunInfo info = finished.info().withShrinkNote(shrinkNote);
    RunFolder from = finished.folder();
    RunFolder to = RunFolder.create(results, info.test().name(), info.startTime());
    move(from, to);
    info.writeTo(to);
    String logFileName = to.logFile().getFileName().toString();
    to.write(
        logFileName, to.read(logFileName).replace(from.path().toString(), to.path().toString()));
    Outcome outcome = finished.outcome().withoutEarlyStopDoubts();
    to.write(
        "verdict.json",
        VerdictJson.toJson(outcome, finished.checkNanos(), finished.coverage(), finished.faults()));
    return new FinishedRun(
        to,
        info,
        finished.history(),
        outcome,
        finished.faults(),
        finished.coverage(),
        finished.checkNanos());
  }

  private static void move(RunFolder from, RunFolder to) throws FileAccessException {
    try (Stream<Path> files = Files.walk(from.path())) {
      for (Path file : files.toList()) {
        Path target = to.path().resolve(from.path().relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.move(file, target);
        }
      }
    } catch (IOException e) {
      throw FileAccessException.writeError(to.path(), e);
    }
  }

  /** Deletes the files of an unneeded run. */
  public static void delete(RunFolder run) {
    Folders.deleteTemporary(run.path());
  }

  @Override
  public void close() {
    Folders.deleteTemporary(folder);
  }
}
