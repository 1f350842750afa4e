package minos.external;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import minos.history.write.JsonLines;
import minos.model.Call;
import minos.model.ExternalModel;
import org.jspecify.annotations.Nullable;

/**
 * A model that asks a program for each step. The program keeps no state, so it is ended when nobody
 * needs it, and started again. Thread-safe.
 *
 * <p>States are JSON with sorted keys, so that equal states are equal texts.
 */
public final class ProgramModel implements ExternalModel<String> {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final long IDLE_SECONDS = 3;

  /** The search asks for many steps again. */
  private static final long REMEMBERED_CHARACTERS_MAX = 1L << 24;

  private final String name;
  private final UserProgram program;
  private final Map<String, Optional<String>> answers = new HashMap<>();
  private long remembered;
  private @Nullable RunningUserProgram running;
  private @Nullable Future<?> idle;

  /** Kept, since a program that hangs would cost its time limit for each object. */
  private @Nullable String failure;

  public ProgramModel(String name, UserProgram program) {
    this.name = name;
    this.program = program;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String initial() {
    return "null";
  }

  @Override
  public boolean needsProcess() {
    return true;
  }

  @Override
  public synchronized Optional<String> step(String state, Call call) {
    // Operations that are tried out before a run have no process yet.
    Call.ByProcess by =
        call.argument() instanceof Call.ByProcess given
            ? given
            : new Call.ByProcess(0, call.argument());
    String request =
        "{\"state\":%s,\"process\":%s,\"f\":%s,\"value\":%s%s}"
            .formatted(
                state,
                by.process(),
                JsonLines.value(call.f()),
                JsonLines.value(by.argument()),
                call.known() ? ",\"result\":" + JsonLines.value(call.result()) : "");
    if (remembered > REMEMBERED_CHARACTERS_MAX) {
      answers.clear();
      remembered = 0;
    }
    return answers.computeIfAbsent(request, this::ask);
  }

  private Optional<String> ask(String request) {
    if (failure != null) {
      throw new IllegalArgumentException(failure);
    }
    if (idle != null) {
      idle.cancel(false);
    }
    remembered += request.length();
    try {
      running = running == null ? program.start() : running;
      return state(
          running.within(
              LIMIT,
              request,
              it -> {
                it.write(request);
                it.flush();
                return it.readAnswer();
              }));
    } catch (IllegalArgumentException e) {
      failure = e.getMessage();
      finish();
      throw e;
    } finally {
      // On a thread of its own, since the timer must not wait for a step that it has to end.
      idle =
          RunningUserProgram.TIMERS.schedule(
              () -> Thread.startVirtualThread(this::finish), IDLE_SECONDS, TimeUnit.SECONDS);
    }
  }

  private Optional<String> state(String line) {
    JsonNode answer = program.json(line);
    if ("impossible".equals(answer.textValue())) {
      return Optional.empty();
    }
    if (!answer.has("state") || answer.size() > 1) {
      throw program.wrongLine(line, "not {\"state\": ...} or \"impossible\"");
    }
    return Optional.of(JsonLines.value(UserProgram.value(answer.get("state"))));
  }

  @Override
  public synchronized Optional<String> failure() {
    finish();
    return Optional.ofNullable(failure);
  }

  /**
   * Ends the program. Answers do not name their request, so only the end of its output shows
   * whether it wrote a line too many, after which each answer was taken for that of another step.
   */
  private synchronized void finish() {
    if (running == null) {
      return;
    }
    try (RunningUserProgram ending = running) {
      if (failure == null && ending.hasMoreLines(LIMIT)) {
        failure =
            program.title()
                + " wrote more lines than it was asked for; answer each line with exactly one, and"
                + " log to standard error";
      }
    } finally {
      running = null;
    }
  }

  @Override
  public String describe(String state) {
    return state.equals(initial()) ? "nil" : UserProgram.quoted(state);
  }
}
