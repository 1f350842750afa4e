package minos.cli.ci;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import minos.results.FileAccessException;
import minos.suite.report.JUnitXml;

/**
 * Overwrites the CI report files with an error if a command ends without a verdict, so that no
 * stale verdict remains.
 *
 * @param junitXml the value of {@code --junit-xml}
 * @param reportFolder the value of {@code --report}
 */
public record CiErrorReport(Optional<Path> junitXml, Optional<Path> reportFolder) {
  private static final List<String> COMMANDS = List.of("run", "suite", "self-test", "merge");

  /**
   * Extracts the report paths from a command line that may not parse.
   *
   * @param arguments the whole command line, starting with the command
   */
  public static CiErrorReport of(List<String> arguments) {
    return arguments.isEmpty() || !COMMANDS.contains(arguments.getFirst())
        ? new CiErrorReport(Optional.empty(), Optional.empty())
        : new CiErrorReport(
            pathOption(arguments, "--junit-xml"), pathOption(arguments, "--report"));
  }

  /** Writes this error as a single test case, which CI systems show as failed. */
  public void write(String message) throws FileAccessException {
    if (reportFolder.isPresent()) {
      new CiReportFolder(reportFolder.get()).clear();
      CiReportOptions.write(
          reportFolder.get().resolve(CiReportFolder.JUNIT_XML), JUnitXml.errorDocument(message));
    }
    if (junitXml.isPresent()) {
      CiReportOptions.write(junitXml.get(), JUnitXml.errorDocument(message));
    }
  }

  private static Optional<Path> pathOption(List<String> arguments, String option) {
    Optional<String> value = Optional.empty();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.equals(option) && i + 1 < arguments.size()) {
        value = Optional.of(arguments.get(i + 1));
      } else if (argument.startsWith(option + "=")) {
        value = Optional.of(argument.substring(option.length() + 1));
      }
    }
    try {
      return value.filter(name -> !name.isBlank() && !name.startsWith("-")).map(Path::of);
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
