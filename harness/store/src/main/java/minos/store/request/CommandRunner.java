package minos.store.request;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import minos.cluster.AnswerBuffer;
import minos.cluster.UnreadableAnswerException;
import minos.local.LocalProgram;
import minos.local.ProcessGroups;
import minos.process.OrphanProcessKiller;

/**
 * Runs the commands of a store description on this machine. Its methods block.
 *
 * @param folder working directory
 */
record CommandRunner(Path folder) {
  /** How long to wait for the output of a command after the command has ended. */
  private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(2);

  /** Runs a command in a folder; after the time limit, kills it with its child processes. */
  RequestResult run(List<String> argv, Duration timeout) {
    Process process;
    try {
      process =
          ProcessGroups.start(
              StoreCommandFactory.create(argv, folder, OrphanProcessKiller.markerVariables()));
    } catch (IOException e) {
      return new RequestResult.NotSent(String.valueOf(e.getMessage()));
    }
    try {
      process.getOutputStream().close();
      CompletableFuture<String> stdout = readAsync(process.getInputStream());
      CompletableFuture<String> stderr = readAsync(process.getErrorStream());
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        if (stdout.isCompletedExceptionally()) {
          // Reading stdout failed, as for an oversized answer, and the command kept running.
          return failure(stdout.exceptionNow());
        }
        return new RequestResult.NoAnswer(RequestSender.timeoutMessage(timeout));
      }
      long outputTimeoutMillis = OUTPUT_TIMEOUT.toMillis();
      return new RequestResult.Answer(
          process.exitValue(),
          stdout.get(outputTimeoutMillis, TimeUnit.MILLISECONDS),
          stderr.get(outputTimeoutMillis, TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return new RequestResult.NoAnswer(
          "it has ended, but left a program that keeps its output open; redirect the output of that"
              + " program");
    } catch (ExecutionException e) {
      return failure(Objects.requireNonNullElse(e.getCause(), e));
    } catch (IOException e) {
      return failure(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new RequestResult.NoAnswer("interrupted");
    } finally {
      LocalProgram.kill(process);
    }
  }

  private static RequestResult failure(Throwable cause) {
    return cause instanceof UnreadableAnswerException
        ? new RequestResult.TooLarge(String.valueOf(cause.getMessage()))
        : new RequestResult.NoAnswer(cause.toString());
  }

  private static CompletableFuture<String> readAsync(InputStream stream) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (stream) {
            return AnswerBuffer.readAll(stream);
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        },
        task -> Thread.ofVirtual().start(task));
  }
}
