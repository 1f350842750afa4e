package minos.whole;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import minos.time.Polling;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Minos as a user runs it: another process, of the packaged application.
 *
 * @param results where its run folders go
 * @param transcript all that it says, on both of its outputs
 */
record MinosProcess(Process process, Path results, Path transcript) implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final long RUN_SECONDS_MAX = 300;

  static MinosProcess start(Path results, String... words) throws IOException {
    return start(results, Map.of(), words);
  }

  static MinosProcess start(Path results, Map<String, String> environment, String... words)
      throws IOException {
    return start(List.of(), results, environment, words);
  }

  /**
   * @param entrance words before the command, such as those that enter a namespace
   */
  static MinosProcess start(
      List<String> entrance, Path results, Map<String, String> environment, String... words)
      throws IOException {

    List<String> command = new ArrayList<>(entrance);
    if (System.getProperty("os.name").equals("Linux")) {
      // What a background job starts ignores SIGINT, and so would be deaf to interrupt().
      command.addAll(List.of("env", "--default-signal=INT"));
    }
    command.addAll(PackagedMinos.java(results));
    command.addAll(List.of("-jar", PackagedMinos.JAR.toString()));
    command.addAll(List.of(words));
    Path transcript = Files.createTempFile("minos-transcript-", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(transcript.toFile());
    builder.environment().putAll(environment);
    return new MinosProcess(builder.start(), results, transcript);
  }

  record Ended(int exit, String said) {}

  /** Runs it to its end. */
  static Ended complete(
      List<String> entrance, Path results, Map<String, String> environment, String... words)
      throws IOException, InterruptedException {
    try (MinosProcess run = start(entrance, results, environment, words)) {
      return new Ended(run.exit(), run.said());
    }
  }

  /** Waits for its end; its exit code. */
  int exit() throws InterruptedException {
    assertTrue(process.waitFor(RUN_SECONDS_MAX, TimeUnit.SECONDS), () -> "does not end: " + said());
    return process.exitValue();
  }

  /** As Ctrl-C does. */
  void interrupt() throws IOException, InterruptedException {
    new ProcessBuilder("kill", "-INT", Long.toString(process.pid())).start().waitFor();
  }

  /** As kill -9 does. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  String said() {
    return read(transcript);
  }

  /**
   * The lines that tell of something wrong; leftovers may be those of a test in another process.
   */
  String complaints() {
    return said()
        .lines()
        .filter(line -> line.startsWith("minos: ") && !line.contains("removed leftovers of"))
        .collect(joining("\n"));
  }

  void awaitSaid(String text) {
    await("said: " + text, () -> said().contains(text));
  }

  /** Waits until its history holds some text. */
  void awaitHistory(String text) {
    await(
        "history: " + text,
        () -> hasFolder() && Files.exists(history()) && read(history()).contains(text));
  }

  /** Does not ask again after a yes, since a fault may have ended by then. */
  void await(String what, BooleanSupplier question) {
    AtomicBoolean holds = new AtomicBoolean();
    boolean unused =
        Polling.until(
            PATIENCE,
            () -> {
              boolean hasEnded = !process.isAlive();
              holds.set(question.getAsBoolean());
              return holds.get() || hasEnded;
            });
    assertTrue(holds.get(), () -> what + "; it said: " + said());
  }

  boolean hasFolder() {
    return Files.exists(results.resolve("latest").resolve("run.json"));
  }

  /** The folder of its run, with its real name. */
  Path folder() {
    try {
      return results.resolve("latest").toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException("no run folder; it said: " + said(), e);
    }
  }

  /** The name of its run, which is on all that it makes in an engine. */
  String run() {
    return results.toAbsolutePath().relativize(folder()).toString().replace('/', '-');
  }

  Path history() {
    return folder().resolve("history.jsonl");
  }

  JsonNode json(String file) throws IOException {
    return new ObjectMapper().readTree(folder().resolve(file).toFile());
  }

  /** All files of its folder, relative to it. */
  List<String> files() throws IOException {
    Path folder = folder();
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> folder.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves no process behind where a test has failed. */
  @Override
  public void close() throws IOException {
    process.destroy();
    process.onExit().completeOnTimeout(process, PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    process.destroyForcibly().onExit().join();
    Files.deleteIfExists(transcript);
  }
}
