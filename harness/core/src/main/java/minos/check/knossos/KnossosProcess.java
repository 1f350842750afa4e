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
  private static final String ENDED = "";
  private static final String OUT_OF_MEMORY = "Knossos ran out of memory; raise --knossos-heap.";
  private static final long GOODBYE_SECONDS = 5;

  private final Process process;
  private final Path errors;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

  /**
   * @param classPath where Knossos and Clojure are
   * @param heapBytes of the JVM
   */
  KnossosProcess(String classPath, long heapBytes) throws IOException {
    errors = Files.createTempFile("minos-knossos-", ".log");
    LocalProgram program =
        LocalProgram.java()
            .and(
                "-Xmx" + (heapBytes >> 10) + "k",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                ClassPaths.of(KnossosMain.class, Models.class) + File.pathSeparator + classPath,
                KnossosMain.class.getName());
    File log = errors.toFile();
    process = ProcessGroups.start(program, it -> it.redirectError(log));
    Thread.ofVirtual().start(this::listen);
  }

  private void listen() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().forEach(answers::add);
    } catch (IOException | UncheckedIOException e) {
      // Killed, which is an end like any other.
    } finally {
      answers.add(ENDED);
    }
  }

  void send(String line) throws IOException {
    Writer out = process.outputWriter(StandardCharsets.UTF_8);
    out.write(line + "\n");
    out.flush();
  }

  /**
   * @throws IOException if there is no answer in time; says why
   */
  String answer(long millis) throws IOException {
    try {
      String answer = answers.poll(Math.max(0, millis), TimeUnit.MILLISECONDS);
      if (answer == null) {
        throw new IOException("Knossos did not answer within " + millis / 1000.0 + " s.");
      }
      if (answer.equals(ENDED)) {
        throw new IOException(whyEnded());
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

  private String whyEnded() throws InterruptedException {
    boolean ended = process.waitFor(GOODBYE_SECONDS, TimeUnit.SECONDS);
    String words = errorLine().map(line -> ": " + line).orElse("");
    return words.contains("OutOfMemoryError")
        ? OUT_OF_MEMORY
        : "Knossos ended%s%s.".formatted(ended ? " with " + process.exitValue() : "", words);
  }

  private Optional<String> errorLine() {
    try {
      List<String> lines = Files.readAllLines(errors);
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
    errors.toFile().delete();
  }
}
