package minos.cli.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cli.Console;
import minos.cli.StandaloneProcess;
import minos.results.FileAccessException;
import minos.suite.SuiteReport;
import minos.suite.report.GitHubAnnotations;
import minos.suite.report.JUnitXml;
import minos.suite.report.MarkdownSummary;
import minos.suite.report.SuiteJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that write reports for CI systems. */
public final class CiReportOptions {
  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "Write JUnit XML, with a test case for each run.")
  private @Nullable Path junitXml;

  @Option(
      names = "--report",
      paramLabel = "DIR",
      description =
          "Write a folder for CI to keep: index.html, junit.xml, summary.md, suite.json, and the"
              + " runs that failed.")
  private @Nullable Path reportFolder;

  @Option(
      names = "--markdown",
      paramLabel = "FILE",
      description =
          "Write a summary in Markdown, failures first (GitHub Actions gets one by default).")
  private @Nullable Path markdown;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the whole report as JSON (see docs/suite.schema.json).")
  private @Nullable Path json;

  public boolean isRequested() {
    return junitXml != null
        || reportFolder != null
        || markdown != null
        || json != null
        || isStandaloneOnGitHub();
  }

  /**
   * Replaces the old JUnit XML and report folder with an error, and deletes the other reports, so
   * that CI sees no stale result if this command is killed.
   */
  public void invalidateOldReports() throws FileAccessException {
    new CiErrorReport(Optional.ofNullable(junitXml), Optional.ofNullable(this.reportFolder))
        .write("Minos was stopped before it reached a verdict: killed, or out of time.");
    for (Path file : Stream.of(markdown, json).filter(Objects::nonNull).toList()) {
      FileAccessException.writeUserFileOrThrow(file, Files::deleteIfExists);
    }
  }

  /**
   * Writes the requested reports, and annotations if the job runs on GitHub.
   *
   * @param results the folder of the runs
   */
  public void write(SuiteReport report, Path results, Console console) throws FileAccessException {
    write(report, results, /* shrunkRuns= */ Optional.empty(), console);
  }

  public void write(
      SuiteReport report, Path results, Optional<ShrunkRuns> shrunkRuns, Console console)
      throws FileAccessException {
    if (this.reportFolder != null) {
      new CiReportFolder(this.reportFolder).write(report, results, shrunkRuns);
    }
    write(junitXml, JUnitXml.of(report));
    write(markdown, MarkdownSummary.of(report));
    write(json, SuiteJson.format(report));
    if (isStandaloneOnGitHub()) {
      GitHubAnnotations.of(report).forEach(console::annotate);
      String stepSummaryFile = System.getenv().getOrDefault("GITHUB_STEP_SUMMARY", "");
      if (!stepSummaryFile.isEmpty()) {
        write(
            Path.of(stepSummaryFile),
            MarkdownSummary.of(report),
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      }
    }
  }

  /** Whether Minos runs in GitHub Actions as its own process, not inside a test's JVM. */
  private static boolean isStandaloneOnGitHub() {
    return StandaloneProcess.isStandalone() && "true".equals(System.getenv("GITHUB_ACTIONS"));
  }

  /** Writes the file, creating parent folders. Does nothing if the file is null. */
  static void write(@Nullable Path file, String content, OpenOption... options)
      throws FileAccessException {
    if (file == null) {
      return;
    }
    try {
      Path folder = file.toAbsolutePath().getParent();
      if (folder != null) {
        Files.createDirectories(folder);
      }
      Files.writeString(file, content, options);
    } catch (IOException e) {
      throw FileAccessException.userFileWriteError(file, e);
    }
  }
}
