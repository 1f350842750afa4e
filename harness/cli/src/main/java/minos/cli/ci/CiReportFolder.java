package minos.cli.ci;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.local.Folders;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.schema.StoredJsonFormat;
import minos.suite.CaseReport;
import minos.suite.SuiteReport;
import minos.suite.report.HtmlSummary;
import minos.suite.report.JUnitXml;
import minos.suite.report.MarkdownSummary;
import minos.suite.report.SuiteJson;

/**
 * The folder that {@code --report} writes for CI: the reports of a suite, and the runs that failed.
 */
public record CiReportFolder(Path path) {
  static final String JUNIT_XML = "junit.xml";
  private static final String SUITE_JSON = StoredJsonFormat.SUITE.fileName();
  private static final String INDEX = "index.html";
  private static final String SUMMARY = "summary.md";
  private static final String FAILED_RUNS = "failed-runs";
  private static final int COPIED_RUNS_MAX = 100;

  /** Whether the folder contains a report. */
  public boolean exists() {
    return Files.isRegularFile(path.resolve(SUITE_JSON))
        && Files.isRegularFile(path.resolve(INDEX));
  }

  /** The folder of the failed runs, with the same layout as the results folder. */
  public Path failedRuns() {
    return path.resolve(FAILED_RUNS);
  }

  /** Removes an earlier report, and no other files. */
  void clear() throws FileAccessException {
    if (exists()) {
      new ShrunkRuns(path).clear();
    }
    try {
      if (exists() && Files.isDirectory(failedRuns())) {
        Folders.delete(failedRuns());
      }
      for (String name : List.of(INDEX, JUNIT_XML, SUMMARY, SUITE_JSON)) {
        Files.deleteIfExists(path.resolve(name));
      }
    } catch (IOException e) {
      throw FileAccessException.userFileWriteError(path, e);
    }
  }

  /**
   * Replaces the folder's reports, and copies the failed runs into it.
   *
   * @param results the folder of the runs
   */
  void write(SuiteReport report, Path results, Optional<ShrunkRuns> shrunkRuns)
      throws FileAccessException {
    clear();
    FileAccessException.writeUserFileOrThrow(path, Files::createDirectories);
    if (shrunkRuns.isPresent()) {
      new ShrunkRuns(path).addAll(shrunkRuns.get());
    }
    writeReports(new RunFolder(path), report, FAILED_RUNS + "/");
    List<String> failed =
        report.casesFailingSuite().stream()
            .sorted(Comparator.comparing(CaseReport::status))
            .flatMap(each -> each.folder().stream())
            .limit(COPIED_RUNS_MAX)
            .toList();
    for (String run : failed) {
      copy(results.resolve(run), failedRuns().resolve(run));
    }
  }

  /**
   * Writes the JSON, JUnit, HTML and Markdown reports.
   *
   * @param runsPrefix see {@link HtmlSummary#render}
   */
  public static void writeReports(RunFolder folder, SuiteReport report, String runsPrefix)
      throws FileAccessException {
    folder.write(SUITE_JSON, SuiteJson.format(report));
    folder.write(JUNIT_XML, JUnitXml.of(report));
    folder.write(
        INDEX, HtmlSummary.render(report, runsPrefix, new ShrunkRuns(folder.path())::link));
    folder.write(SUMMARY, MarkdownSummary.of(report));
  }

  /**
   * Copies a run's folder, if it exists, without the nodes' data.
   *
   * @throws FileAccessException if a file exists with other content, or cannot be copied
   */
  public static void copy(Path from, Path to) throws FileAccessException {
    if (!Files.isDirectory(from)) {
      return;
    }
    // Skip the data folder: CI publishes the copy, and a core dump could leak secrets from the
    // server's environment.
    Path data = new RunFolder(from).dataFolder();
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(it -> !it.startsWith(data)).toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (!Files.exists(target) || Files.mismatch(file, target) >= 0) {
          Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    } catch (FileAlreadyExistsException e) {
      throw new FileAccessException(
          e.getFile() + " exists already; name a new folder, such as --results merged");
    } catch (IOException e) {
      throw FileAccessException.userFileWriteError(to, e);
    }
  }
}
