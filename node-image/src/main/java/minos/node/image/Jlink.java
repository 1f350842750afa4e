package minos.node.image;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates a reduced Java runtime with a JDK's own jlink. */
final class Jlink {
  private Jlink() {}

  /** The jlink arguments; avoids options that need external tools such as objcopy. */
  static List<String> options(String output) {
    return List.of(
        "--add-modules",
        ImageJavaRuntime.MODULES,
        "--no-header-files",
        "--no-man-pages",
        "--output",
        output);
  }

  /**
   * Runs jlink to create a runtime.
   *
   * @param output the target folder, which must not exist yet
   * @throws IOException with the output of jlink
   */
  static void link(Path jdk, Path output) throws IOException {
    List<String> command = new ArrayList<>(List.of(jdk.resolve("bin/jlink").toString()));
    command.addAll(options(output.toString()));
    Files.createDirectories(output.toAbsolutePath().getParent());
    String processOutput = runProgram(command);
    if (!Files.isExecutable(output.resolve("bin/java"))) {
      throw new IOException("jlink failed: " + processOutput);
    }
  }

  /**
   * Runs a program and returns its output.
   *
   * @throws IOException with the output if it failed
   */
  static String runProgram(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String processOutput =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      int exitCode = process.waitFor();
      if (exitCode != 0) {
        throw new IOException(
            "%s failed (%d): %s".formatted(command.getFirst(), exitCode, processOutput.strip()));
      }
      return processOutput;
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while running " + command.getFirst(), e);
    }
  }
}
