package minos.check.hard;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a register: half of the operations are reads, a third writes, the rest compare-and-sets
 * of the current or last read value.
 */
final class SimulatedRegister extends SimulatedObject {
  /** Values to remember for false results; a long history has millions. */
  private static final int REMEMBERED_MAX = 1_000;

  private final SequencedMap<Object, Long> lastWrittenAt = new LinkedHashMap<>();

  private final Map<Object, Integer> openWrites = new HashMap<>();
  private @Nullable Object content;
  private @Nullable Object lastRead;

  /** The latest invocation among all writes that have returned. */
  private long lastWriteInvocation = -1;

  SimulatedRegister(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    int choice = random.nextInt(10);
    Object old = random.nextInt(10) < 6 ? content : lastRead;
    attempt.knownAtInvocation = lastWriteInvocation;
    if (choice < 5) {
      attempt.f = "read";
      return;
    }
    Object value = nextValue();
    boolean swaps = choice >= 8 && old != null;
    attempt.f = swaps ? "cas" : "write";
    attempt.argument = swaps ? List.of(Objects.requireNonNull(old), value) : value;
    openWrites.merge(value, 1, Integer::sum);
  }

  private static Object writtenValue(OpenOperation attempt) {
    return Objects.requireNonNull(
        attempt.argument instanceof List<?> pair ? pair.get(1) : attempt.argument);
  }

  @Override
  void apply(OpenOperation attempt) {
    if (attempt.f.equals("read")) {
      attempt.result = content;
      return;
    }
    attempt.result = attempt.argument;
    if (attempt.argument instanceof List<?> pair && !pair.get(0).equals(content)) {
      attempt.failed = true;
      return;
    }
    content = writtenValue(attempt);
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (attempt.f.equals("read")) {
      lastRead = attempt.result;
      return;
    }
    openWrites.computeIfPresent(
        writtenValue(attempt), (value, count) -> count == 1 ? null : count - 1);
    if (!attempt.failed) {
      lastWrittenAt.put(writtenValue(attempt), event);
      if (lastWrittenAt.size() > REMEMBERED_MAX) {
        lastWrittenAt.pollFirstEntry();
      }
      lastWriteInvocation = Math.max(lastWriteInvocation, attempt.invoked);
    }
  }

  /** Lets a read return a value that was certainly overwritten before it began. */
  @Override
  boolean falsify(OpenOperation attempt) {
    if (!attempt.f.equals("read")) {
      return false;
    }
    for (Map.Entry<Object, Long> write : lastWrittenAt.entrySet()) {
      if (!openWrites.containsKey(write.getKey())
          && write.getValue() < attempt.knownAtInvocation
          && !write.getKey().equals(attempt.result)) {
        attempt.result = write.getKey();
        return true;
      }
    }
    return false;
  }
}
