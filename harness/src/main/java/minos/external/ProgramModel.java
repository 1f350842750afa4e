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
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * A model that asks a program for each step. The program keeps no state, so it is ended when nobody
 * needs it, and started again. Thread-safe.
 *
 * <p>States are JSON with sorted keys, so that equal states are equal texts.
 */
public final class ProgramModel implements Model<String> {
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
  public synchronized Optional<String> step(String state, Call call) {
    String request =
        "{\"state\":%s,\"f\":%s,\"value\":%s%s}"
            .formatted(
                state,
                JsonLines.value(call.f()),
                JsonLines.value(call.argument()),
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
      end();
      throw e;
    } finally {
      // On a thread of its own, since the timer must not wait for a step that it has to end.
      idle =
          RunningUserProgram.TIMERS.schedule(
              () -> Thread.startVirtualThread(this::end), IDLE_SECONDS, TimeUnit.SECONDS);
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

  private synchronized void end() {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  @Override
  public String describe(String state) {
    return state.equals(initial()) ? "nil" : UserProgram.quoted(state);
  }
}
