package minos.local;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program to start on this machine.
 *
 * @param folder its working directory
 * @param environment variables in addition to those of Minos
 */
public record LocalProgram(List<String> words, Path folder, Map<String, String> environment) {
  /** The words before a program that give it a new session; macOS has perl, but no setsid. */
  private static final List<String> NEW_SESSION =
      find("setsid")
          .map(setsid -> List.of(setsid.toString()))
          .or(() ->
              find("perl")
                  .map(perl ->
                      List.of(
                          perl.toString(),
                          "-MPOSIX",
                          "-e",
                          "setsid; exec {$ARGV[0]} @ARGV; exit 127")))
          .orElse(List.of());

  public static LocalProgram of(String... words) {
    return of(List.of(words));
  }

  public static LocalProgram of(List<String> words) {
    return new LocalProgram(words, Path.of(""), Map.of());
  }

  /** The Java that runs Minos. */
  public static LocalProgram java() {
    return of(Path.of(System.getProperty("java.home"), "bin", "java").toString());
  }

  /** Finds a program on the PATH or in /usr/sbin and /sbin. */
  public static Optional<Path> find(String program) {
    String path = System.getenv().getOrDefault("PATH", "");
    return find(program, String.join(File.pathSeparator, path, "/usr/sbin", "/sbin"));
  }

  /** Finds a program in folders that are listed as in the variable PATH. */
  public static Optional<Path> find(String program, String path) {
    return Arrays.stream(path.split(File.pathSeparator))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  public LocalProgram in(Path other) {
    return new LocalProgram(words, other, environment);
  }

  public LocalProgram with(String variable, String value) {
    return with(Map.of(variable, value));
  }

  public LocalProgram with(Map<String, String> variables) {
    Map<String, String> all = new TreeMap<>(environment);
    all.putAll(variables);
    return new LocalProgram(words, folder, all);
  }

  public LocalProgram and(String... more) {
    return and(List.of(more));
  }

  public LocalProgram and(List<String> more) {
    return new LocalProgram(
        Stream.concat(words.stream(), more.stream()).toList(), folder, environment);
  }

  /**
   * The same program in a session of its own, so that Ctrl-C in a terminal does not reach it and
   * Minos can still use it to clean up. Ignoring the signal is not enough: ssh and kubectl install
   * handlers of their own.
   */
  public LocalProgram detached() {
    return new LocalProgram(NEW_SESSION, folder, environment).and(words);
  }

  /** For callers that choose where its streams go. */
  public ProcessBuilder builder() {
    ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toAbsolutePath().toFile());
    builder.environment().putAll(environment);
    return builder;
  }

  /** Starts it; its errors are part of its output. */
  public Process start() throws IOException {
    return builder().redirectErrorStream(true).start();
  }

  /** Starts it without input; its output and errors are appended to a file. */
  public Process startInto(Path log) throws IOException {
    Process process =
        builder()
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    process.getOutputStream().close();
    return process;
  }

  /** Runs it to its end; after the limit, kills it with its descendants. */
  public CommandResult run(Duration limit) {
    return run(limit, "");
  }

  public CommandResult run(Duration limit, String input) {
    try {
      Process process = start();
      CompletableFuture<String> output = drain(process.getInputStream());
      try (var in = process.getOutputStream()) {
        in.write(input.getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        // It exited without reading its input; its exit code tells why.
      }
      int exit = await(process, limit);
      return new CommandResult(exit, output.join());
    } catch (IOException e) {
      return new CommandResult(CommandResult.NOT_FOUND, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Runs it like {@link #run}, with files of any content as its input and output.
   *
   * @return its errors as the output
   */
  public CommandResult transfer(Duration limit, Optional<Path> input, Optional<Path> output) {
    try {
      ProcessBuilder builder = builder();
      input.ifPresent(file -> builder.redirectInput(file.toFile()));
      builder.redirectOutput(
          output
              .map(file -> ProcessBuilder.Redirect.to(file.toFile()))
              .orElse(ProcessBuilder.Redirect.DISCARD));
      Process process = builder.start();
      process.getOutputStream().close();
      CompletableFuture<String> errors = drain(process.getErrorStream());
      return new CommandResult(await(process, limit), errors.join());
    } catch (IOException e) {
      return new CommandResult(CommandResult.NOT_FOUND, String.valueOf(e.getMessage()));
    }
  }

  /** Runs it like {@link #run}, but appends its command and its output to a file. */
  public CommandResult runInto(Duration limit, Path log) {
    try {
      Files.writeString(
          log,
          "\n$ " + String.join(" ", words) + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      return new CommandResult(await(startInto(log), limit), "");
    } catch (IOException e) {
      return new CommandResult(CommandResult.NOT_FOUND, String.valueOf(e.getMessage()));
    }
  }

  private static CompletableFuture<String> drain(InputStream out) {
    return CompletableFuture.supplyAsync(() -> readAll(out), Thread::startVirtualThread);
  }

  private static String readAll(InputStream out) {
    try (out) {
      return new String(out.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return ""; // Killing the process has closed the stream.
    }
  }

  private static int await(Process process, Duration limit) {
    try {
      if (process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        return process.exitValue();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    kill(process);
    return CommandResult.TIMED_OUT;
  }

  /** Kills a process with its descendants, without waiting. */
  public static void kill(Process process) {
    if (process.isAlive()) { // the search reads all processes of the machine
      process.descendants().forEach(ProcessHandle::destroyForcibly);
    }
    process.destroyForcibly();
  }
}
