package minos.check.hard;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Simulates one key of a map: half of the operations are gets, a third puts, the rest deletes. */
final class SimulatedMapEntry extends SimulatedObject {
  private static final int REMEMBERED_MAX = 1_000;

  private @Nullable Object content;

  /** Values of puts that have returned, with the event at which they did; the latest last. */
  private final ArrayDeque<Map.Entry<Object, Long>> completedPuts = new ArrayDeque<>();

  /** The latest invocation among all puts and deletes that have returned. */
  private long lastWriteInvocation = -1;

  SimulatedMapEntry(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    int choice = random.nextInt(6);
    attempt.knownAtInvocation = lastWriteInvocation;
    attempt.f = choice < 3 ? "get" : choice < 5 ? "put" : "delete";
    attempt.argument = attempt.f.equals("put") ? nextValue() : null;
  }

  @Override
  void apply(OpenOperation attempt) {
    if (attempt.f.equals("get")) {
      attempt.result = content;
    } else {
      content = attempt.argument;
      attempt.result = attempt.argument;
    }
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (attempt.f.equals("get")) {
      return;
    }
    lastWriteInvocation = Math.max(lastWriteInvocation, attempt.invoked);
    if (attempt.argument != null) {
      completedPuts.add(Map.entry(attempt.argument, event));
      if (completedPuts.size() > REMEMBERED_MAX) {
        completedPuts.removeFirst();
      }
    }
  }

  /** Lets a get return a value that was certainly overwritten before the get began. */
  @Override
  boolean falsify(OpenOperation attempt) {
    Map.Entry<Object, Long> oldest = completedPuts.peekFirst();
    if (!attempt.f.equals("get")
        || oldest == null
        || oldest.getValue() >= attempt.knownAtInvocation) {
      return false;
    }
    attempt.result = oldest.getKey();
    return true;
  }
}
