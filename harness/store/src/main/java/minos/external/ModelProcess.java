package minos.external;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a user's model program, which answers each request line with one line. The program is
 * stateless, so it is stopped when idle and restarted on demand. Thread-safe.
 */
final class ModelProcess<T> {
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);
  private static final long IDLE_SECONDS = 3;

  /** A batch must fit in the pipe buffer, since answers are read only after it is written. */
  private static final int BATCH_CHARACTERS_MAX = 5_000;

  private final UserProgram program;
  private final Function<String, T> parser;
  private @Nullable RunningUserProgram process;
  private boolean wasUsedRecently;
  private boolean hasAnswered;
  private boolean supportsBatches = true;

  /** Why the program has failed. Later queries fail at once, instead of each awaiting a timeout. */
  private @Nullable String failure;

  /**
   * Does not start the program yet.
   *
   * @param parser parses an answer; throws {@link IllegalArgumentException} if the answer is
   *     malformed
   */
  ModelProcess(UserProgram program, Function<String, T> parser) {
    this.program = program;
    this.parser = parser;
  }

  /**
   * Sends requests and returns their answers, in the same order.
   *
   * @throws IllegalArgumentException if the program fails, or has failed earlier
   */
  synchronized List<T> query(List<String> requests) {
    List<T> answers = new ArrayList<>();
    while (answers.size() < requests.size()) {
      if (failure != null) {
        throw new IllegalArgumentException(failure);
      }
      List<String> batch = nextBatch(requests.subList(answers.size(), requests.size()));
      try {
        answers.addAll(exchange(batch));
      } catch (IllegalArgumentException e) {
        // Retry a batch one request at a time: some programs assume one request per read() call.
        boolean canRetry = batch.size() > 1;
        failure = canRetry ? null : e.getMessage();
        supportsBatches = false;
        kill();
      }
    }
    return answers;
  }

  private List<String> nextBatch(List<String> waiting) {
    int count = 1;
    int characters = waiting.getFirst().length();
    boolean mayBatch = supportsBatches && hasAnswered; // the very first request goes alone
    while (mayBatch && count < waiting.size()) {
      characters += waiting.get(count).length();
      if (characters > BATCH_CHARACTERS_MAX) {
        break;
      }
      count++;
    }
    return waiting.subList(0, count);
  }

  private List<T> exchange(List<String> batch) {
    if (process == null) {
      process = program.start();
      scheduleIdleCheck(process);
    }
    wasUsedRecently = true;
    List<T> answers =
        process.exchangeWithin(
            ANSWER_TIMEOUT,
            /* request= */ batch.getFirst(), // quoted in error messages
            running -> {
              for (String request : batch) {
                running.writeLine(request);
              }
              running.flush();
              List<T> parsedAnswers = new ArrayList<>();
              while (parsedAnswers.size() < batch.size()) {
                parsedAnswers.add(parser.apply(running.readAnswer()));
              }
              return parsedAnswers;
            });
    hasAnswered = true;
    return answers;
  }

  private void scheduleIdleCheck(RunningUserProgram watched) {
    // finishIfIdle may block, and the timer thread must stay free to time out a hung query.
    Future<?> unused =
        RunningUserProgram.TIMERS.schedule(
            () -> Thread.startVirtualThread(() -> finishIfIdle(watched)),
            IDLE_SECONDS,
            TimeUnit.SECONDS);
  }

  private synchronized void finishIfIdle(RunningUserProgram watched) {
    if (!watched.equals(process)) {
      return;
    }
    if (wasUsedRecently) {
      wasUsedRecently = false;
      scheduleIdleCheck(watched);
    } else {
      Optional<String> unused = finish(); // the next query reports any failure
    }
  }

  /**
   * Stops the program, and returns an error if its answers cannot be trusted. Answers have no
   * request id, so after a stray line each answer is taken for that of the next request. Only the
   * leftover output at the end reveals this.
   */
  synchronized Optional<String> finish() {
    if (process != null && process.closeStdinAndFindOutput(ANSWER_TIMEOUT)) {
      failure =
          program.title()
              + " wrote more lines than it was asked for; answer each line with exactly one, and"
              + " log to standard error";
    }
    kill();
    return Optional.ofNullable(failure);
  }

  private void kill() {
    if (process != null) {
      process.close();
      process = null;
    }
  }
}
