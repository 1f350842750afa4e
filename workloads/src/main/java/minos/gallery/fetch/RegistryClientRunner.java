package minos.gallery.fetch;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.StartProgress;
import minos.local.LocalProgram;

/**
 * Runs the command-line clients of package registries, such as {@code npm}.
 *
 * @param searchPath folders to find them in, as in the variable PATH
 * @param progress receives the names of the files that they fetch
 */
record RegistryClientRunner(String searchPath, StartProgress progress) {
  /** Matches the error lines of all clients, such as "E: ..." (apt-get) and "└─ ..." (conda). */
  private static final Pattern ERROR_LINE =
      Pattern.compile("(?i)(\\[error\\]|e:|npm err|\\w*error|critical|└─).*");

  private static final Pattern ANSI_COLOR = Pattern.compile("\\e\\[[0-9;]*m");

  /**
   * Matches a progress line's prefix. The rest is a file name (apt-get, Maven), or a total size or
   * package name (conda).
   */
  private static final Pattern PROGRESS_PREFIX =
      Pattern.compile(
          "Get:\\d+ \\S+ \\S+ (\\S+ )?" // apt-get
              + "|\\[INFO\\] Downloading from \\S+ (\\S+/)?" // Maven
              + "| *Total( download)?: |Linking "); // conda

  /** Matches error lines that are too generic to report. */
  private static final Pattern VAGUE_ERROR =
      Pattern.compile(
          "(?i)npm err(or|!) (code|syscall|errno) .*|(error|critical) +libmamba could not solve"
              + " .*");

  private static final int MAX_PROGRESS_LENGTH = 50;
  private static final int MAX_ERROR_LENGTH = 200;

  /** Why a client cannot be used on this machine; empty if it can. */
  Optional<String> unavailableReason(RegistryClient client) {
    return LocalProgram.find(client.program, searchPath).isPresent()
        ? Optional.empty()
        : Optional.of(client.program + " is missing: " + client.installHint);
  }

  /**
   * Runs a client until it ends.
   *
   * @param folder the working directory
   * @return its output
   * @throws PackagesUnavailableException if it is missing or fails
   */
  List<String> run(RegistryClient client, Path folder, List<String> arguments)
      throws PackagesUnavailableException {
    Optional<String> missing = unavailableReason(client);
    if (missing.isPresent()) {
      throw new PackagesUnavailableException(missing.get());
    }
    LocalProgram program =
        LocalProgram.of(LocalProgram.find(client.program, searchPath).orElseThrow().toString())
            .withArguments(arguments)
            .inFolder(folder)
            .withEnvironment("PATH", searchPath)
            .withEnvironment("LC_ALL", "C.UTF-8");
    try {
      return awaitOutput(client, program.start());
    } catch (IOException e) {
      throw new PackagesUnavailableException(
          "cannot run " + client.program + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PackagesUnavailableException(
          "interrupted while " + client.program + " was running");
    }
  }

  private List<String> awaitOutput(RegistryClient client, Process process)
      throws IOException, InterruptedException, PackagesUnavailableException {
    String step = client.progressLabel + " with " + client.program;
    progress.at(step, /* progress= */ "");
    List<String> lines = new ArrayList<>();
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      process.getOutputStream().close();
      for (String raw = output.readLine(); raw != null; raw = output.readLine()) {
        String line = ANSI_COLOR.matcher(raw).replaceAll("");
        lines.add(line);
        Matcher progressMatch = PROGRESS_PREFIX.matcher(line);
        if (progressMatch.lookingAt()) {
          progress.at(step, shortened(line.substring(progressMatch.end())));
        }
      }
      if (process.waitFor() != 0) {
        throw new PackagesUnavailableException(client.program + " failed: " + errorLine(lines));
      }
      return lines;
    } finally {
      LocalProgram.kill(process);
    }
  }

  /** The first line that looks like an error; falls back to the last line. */
  private static String errorLine(List<String> lines) {
    List<String> nonBlankLines =
        lines.stream().map(String::strip).filter(line -> !line.isEmpty()).toList();
    for (int i = 0; i < nonBlankLines.size(); i++) {
      String line = nonBlankLines.get(i);
      if (ERROR_LINE.matcher(line).matches() && !VAGUE_ERROR.matcher(line).matches()) {
        boolean continuesOnNextLine = line.endsWith(":") && i + 1 < nonBlankLines.size();
        return cause(continuesOnNextLine ? line + " " + nonBlankLines.get(i + 1) : line);
      }
    }
    return nonBlankLines.isEmpty() ? "it printed nothing" : nonBlankLines.getLast();
  }

  /**
   * Strips the decoration of an error line. Of a long line, keeps the end, since Maven names the
   * cause last.
   */
  private static String cause(String line) {
    String text = line.replaceFirst(" -> \\[Help .*", "").replaceFirst("^└─ ", "");
    while (text.length() > MAX_ERROR_LENGTH && text.contains(": ")) {
      text = text.substring(text.indexOf(": ") + 2);
    }
    return text;
  }

  private static String shortened(String line) {
    String text = line.strip();
    return text.length() > MAX_PROGRESS_LENGTH
        ? text.substring(0, MAX_PROGRESS_LENGTH) + "..."
        : text;
  }
}
