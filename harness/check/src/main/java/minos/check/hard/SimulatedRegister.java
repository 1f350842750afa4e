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
 * Simulates a register: 50% of the operations are reads, 30% writes, and 20% compare-and-sets that
 * expect the current or last read value.
 */
final class SimulatedRegister extends SimulatedObject {
  /** Caps the old values kept for stale reads; a long history has millions. */
  private static final int REMEMBERED_MAX = 1_000;

  /** For each value, the event at which its latest successful write returned. */
  private final SequencedMap<Object, Long> lastWrittenAt = new LinkedHashMap<>();

  /** For each value, the number of its writes that have not returned. */
  private final Map<Object, Integer> openWrites = new HashMap<>();

  private @Nullable Object currentValue;
  private @Nullable Object lastReadValue;

  /** The latest invocation among all writes that have returned. */
  private long lastWriteInvocation = -1;

  SimulatedRegister(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  public void begin(OpenOperation op) {
    int choice = random.nextInt(10); // 0-4: read; 5-7: write; 8-9: cas
    boolean expectsCurrentValue = random.nextInt(10) < 6;
    Object casExpected = expectsCurrentValue ? currentValue : lastReadValue;
    op.savedAtInvocation = lastWriteInvocation; // kept for falsify()
    if (choice < 5) {
      op.f = "read";
      return;
    }
    Object value = nextValue();
    boolean isCas = choice >= 8 && casExpected != null;
    op.f = isCas ? "cas" : "write";
    op.argument = isCas ? List.of(Objects.requireNonNull(casExpected), value) : value;
    openWrites.merge(value, 1, Integer::sum);
  }

  private static Object writtenValue(OpenOperation op) {
    return Objects.requireNonNull(op.argument instanceof List<?> pair ? pair.get(1) : op.argument);
  }

  @Override
  public void apply(OpenOperation op) {
    if (op.f.equals("read")) {
      op.result = currentValue;
      return;
    }
    op.result = op.argument;
    if (op.argument instanceof List<?> pair && !pair.get(0).equals(currentValue)) {
      op.failed = true;
      return;
    }
    currentValue = writtenValue(op);
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (op.f.equals("read")) {
      lastReadValue = op.result;
      return;
    }
    openWrites.computeIfPresent(writtenValue(op), (value, count) -> count == 1 ? null : count - 1);
    if (!op.failed) {
      lastWrittenAt.put(writtenValue(op), event);
      if (lastWrittenAt.size() > REMEMBERED_MAX) {
        lastWrittenAt.pollFirstEntry();
      }
      lastWriteInvocation = Math.max(lastWriteInvocation, op.invokedAt);
    }
  }

  /** Makes a read return a value that was overwritten before the read began. */
  @Override
  public boolean falsify(OpenOperation op) {
    if (!op.f.equals("read")) {
      return false;
    }
    // When the read began, a write that was invoked at this event had already returned.
    long overwriteInvokedAt = op.savedAtInvocation;
    for (Map.Entry<Object, Long> write : lastWrittenAt.entrySet()) {
      Object value = write.getKey();
      boolean wasOverwritten = write.getValue() < overwriteInvokedAt;
      boolean mayBeWrittenAgain = openWrites.containsKey(value);
      if (wasOverwritten && !mayBeWrittenAgain && !value.equals(op.result)) {
        op.result = value;
        return true;
      }
    }
    return false;
  }
}
