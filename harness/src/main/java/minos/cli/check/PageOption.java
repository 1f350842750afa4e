package minos.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.history.Columns;
import minos.report.html.HistoryReport;
import minos.report.terminal.CheckReportText.Summary;
import minos.results.FileAccessException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --html}: writes a page with the contradiction and the operations over time. */
final class PageOption {
  @Option(
      names = "--html",
      paramLabel = "FILE",
      description =
          "Write a page for a browser: the verdict, the smallest contradiction, and the operations"
              + " over time.")
  private @Nullable Path file;

  boolean isSet() {
    return file != null;
  }

  /**
   * Writes the page if the user asked for it.
   *
   * @return a message for the user
   */
  Optional<String> write(Summary summary, Columns history) throws FileAccessException {
    if (file == null) {
      return Optional.empty();
    }
    try {
      Files.writeString(file, HistoryReport.of(summary, history).page());
    } catch (IOException e) {
      throw FileAccessException.writingNamed(file, e);
    }
    return Optional.of(file + ": page for a browser");
  }
}
