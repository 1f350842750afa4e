package minos.check.knossos;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import minos.local.ClassPaths;
import minos.local.LocalProgram;
import minos.local.ProcessGroups;
import minos.model.Models;

/** Runs Knossos in a JVM of its own, and exchanges one line per request and answer. */
final class KnossosProcess implements AutoCloseable {
  private static final String END_OF_OUTPUT = "";
  private static final String OUT_OF_MEMORY = "Knossos ran out of memory; raise --knossos-heap.";
  private static final long EXIT_WAIT_SECONDS = 5;

  private final Process process;
  private final Path stderrFile;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

  /**
   * Starts the JVM.
   *
   * @param classPath where Knossos and Clojure are
   * @param heapBytes maximum heap size
   */
  KnossosProcess(String classPath, long heapBytes) throws IOException {
    stderrFile = Files.createTempFile("minos-knossos-", ".log");
    long heapKibibytes = heapBytes >> 10;
    LocalProgram program =
        LocalProgram.java()
            .withArguments(
                "-Xmx" + heapKibibytes + "k",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                ClassPaths.of(KnossosMain.class, Models.class) + File.pathSeparator + classPath,
                KnossosMain.class.getName());
    File log = stderrFile.toFile();
    process = ProcessGroups.start(program, it -> it.redirectError(log));
    Thread.ofVirtual().start(this::readAnswers);
  }

  private void readAnswers() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().forEach(answers::add);
    } catch (IOException | UncheckedIOException e) {
      // The process was killed; treat that like any other exit.
    } finally {
      answers.add(END_OF_OUTPUT);
    }
  }

  void send(String line) throws IOException {
    Writer out = process.outputWriter(StandardCharsets.UTF_8);
    out.write(line + "\n");
    out.flush();
  }

  /**
   * Waits for the next answer.
   *
   * @throws IOException with the reason, if no answer arrives in time
   */
  String awaitAnswer(long millis) throws IOException {
    try {
      String answer = answers.poll(Math.max(0, millis), TimeUnit.MILLISECONDS);
      if (answer == null) {
        throw new IOException("Knossos did not answer within " + millis / 1000.0 + " s.");
      }
      if (answer.equals(END_OF_OUTPUT)) {
        throw new IOException(exitReason());
      }
      if (answer.contains("OutOfMemoryError")) {
        throw new IOException(OUT_OF_MEMORY);
      }
      return answer;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Minos was interrupted while Knossos ran.");
    }
  }

  private String exitReason() throws InterruptedException {
    boolean ended = process.waitFor(EXIT_WAIT_SECONDS, TimeUnit.SECONDS);
    String errorDetail = errorLine().map(line -> ": " + line).orElse("");
    return errorDetail.contains("OutOfMemoryError")
        ? OUT_OF_MEMORY
        : "Knossos ended%s%s.".formatted(ended ? " with " + process.exitValue() : "", errorDetail);
  }

  private Optional<String> errorLine() {
    try {
      List<String> lines = Files.readAllLines(stderrFile);
      return lines.stream()
          .filter(line -> line.contains("Error") || line.contains("Exception"))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
    stderrFile.toFile().delete();
  }
}
