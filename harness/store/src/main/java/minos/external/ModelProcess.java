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
 * The process of a model program, which answers each line with one. The program keeps no state, so
 * it is ended when nobody needs it, and started again. Thread-safe.
 */
final class ModelProcess<T> {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final long IDLE_SECONDS = 3;

  /** A batch must fit into the pipe, since nobody reads answers while it is written. */
  private static final int BATCH_CHARACTERS_MAX = 5_000;

  private final UserProgram program;
  private final Function<String, T> parser;
  private @Nullable RunningUserProgram running;
  private boolean wasAskedLately;
  private boolean hasAnswered;
  private boolean takesBatches = true;

  /** Kept, since a program that hangs would cost its time limit for each object. */
  private @Nullable String failure;

  /**
   * @param parser of an answer; throws {@link IllegalArgumentException} for a wrong one
   */
  ModelProcess(UserProgram program, Function<String, T> parser) {
    this.program = program;
    this.parser = parser;
  }

  /**
   * @throws IllegalArgumentException if the program fails, now or earlier
   */
  synchronized List<T> ask(List<String> requests) {
    List<T> answers = new ArrayList<>();
    while (answers.size() < requests.size()) {
      if (failure != null) {
        throw new IllegalArgumentException(failure);
      }
      List<String> batch = nextBatch(requests.subList(answers.size(), requests.size()));
      try {
        answers.addAll(exchange(batch));
      } catch (IllegalArgumentException e) {
        // Some programs take whatever one read returns for one request.
        failure = batch.size() == 1 ? e.getMessage() : null;
        takesBatches = false;
        kill();
      }
    }
    return answers;
  }

  private List<String> nextBatch(List<String> waiting) {
    int count = 1;
    int characters = waiting.getFirst().length();
    while (takesBatches && hasAnswered && count < waiting.size()) {
      characters += waiting.get(count).length();
      if (characters > BATCH_CHARACTERS_MAX) {
        break;
      }
      count++;
    }
    return waiting.subList(0, count);
  }

  private List<T> exchange(List<String> batch) {
    if (running == null) {
      running = program.start();
      finishWhenIdle(running);
    }
    wasAskedLately = true;
    List<T> answers =
        running.within(
            LIMIT,
            batch.getFirst(),
            it -> {
              for (String request : batch) {
                it.write(request);
              }
              it.flush();
              List<T> read = new ArrayList<>();
              while (read.size() < batch.size()) {
                read.add(parser.apply(it.readAnswer()));
              }
              return read;
            });
    hasAnswered = true;
    return answers;
  }

  private void finishWhenIdle(RunningUserProgram started) {
    // On a thread of its own, since the timer must not wait for a step that it has to end.
    Future<?> unused =
        RunningUserProgram.TIMERS.schedule(
            () -> Thread.startVirtualThread(() -> finishIfIdle(started)),
            IDLE_SECONDS,
            TimeUnit.SECONDS);
  }

  private synchronized void finishIfIdle(RunningUserProgram started) {
    if (!started.equals(running)) {
      return;
    }
    if (wasAskedLately) {
      wasAskedLately = false;
      finishWhenIdle(started);
    } else {
      Optional<String> unused = finish();
    }
  }

  /**
   * Ends the program, and returns why its answers cannot be trusted. They do not name their
   * request, so only the end of its output shows whether it wrote a line too many, after which each
   * answer was taken for that of another step.
   */
  synchronized Optional<String> finish() {
    if (running != null && running.hasMoreLines(LIMIT)) {
      failure =
          program.title()
              + " wrote more lines than it was asked for; answer each line with exactly one, and"
              + " log to standard error";
    }
    kill();
    return Optional.ofNullable(failure);
  }

  private void kill() {
    if (running != null) {
      running.close();
      running = null;
    }
  }
}
