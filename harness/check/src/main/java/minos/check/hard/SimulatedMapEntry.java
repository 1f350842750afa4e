package minos.check.hard;

import java.util.ArrayDeque;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Simulates one key of a map: half of the operations are gets, a third puts, the rest deletes. */
final class SimulatedMapEntry extends SimulatedObject {
  private static final int REMEMBERED_MAX = 1_000;

  private @Nullable Object content;

  /** The recent puts, oldest first. */
  private final ArrayDeque<CompletedPut> completedPuts = new ArrayDeque<>();

  /** The history index of the latest invocation among the puts and deletes that have returned. */
  private long lastWriteInvocation = -1;

  private record CompletedPut(Object value, long returnedAt) {}

  SimulatedMapEntry(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  public void begin(OpenOperation op) {
    op.savedAtInvocation = lastWriteInvocation;
    op.f =
        switch (random.nextInt(6)) {
          case 0, 1, 2 -> "get";
          case 3, 4 -> "put";
          default -> "delete";
        };
    op.argument = op.f.equals("put") ? nextValue() : null;
  }

  @Override
  public void apply(OpenOperation op) {
    if (op.f.equals("get")) {
      op.result = content;
    } else {
      content = op.argument;
      op.result = op.argument;
    }
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (op.f.equals("get")) {
      return;
    }
    lastWriteInvocation = Math.max(lastWriteInvocation, op.invokedAt);
    if (op.argument != null) {
      completedPuts.add(new CompletedPut(op.argument, event));
      if (completedPuts.size() > REMEMBERED_MAX) {
        completedPuts.removeFirst();
      }
    }
  }

  /** Makes a get return a value that was overwritten before the get began. */
  @Override
  public boolean falsify(OpenOperation op) {
    CompletedPut oldest = completedPuts.peekFirst();
    long overwriteInvokedAt = op.savedAtInvocation;
    if (!op.f.equals("get") || oldest == null || oldest.returnedAt() >= overwriteInvokedAt) {
      return false;
    }
    op.result = oldest.value();
    return true;
  }
}
