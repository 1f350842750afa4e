package minos.check.hard;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Simulates a growing string: half of the operations read it, and the others append to it.
 * Depending on the shape, one operation in ten replaces it.
 */
final class SimulatedAppendableText extends SimulatedObject {
  private final boolean hasPuts = shape.kind() == HistoryShape.Kind.TEXT;
  private final List<String> acknowledged = new ArrayList<>();
  private String content = "";

  SimulatedAppendableText(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    int choice = random.nextInt(10);
    attempt.knownAtInvocation = acknowledged.size();
    attempt.f = choice < 5 ? "get" : hasPuts && choice == 9 ? "put" : "append";
    if (!attempt.f.equals("get")) {
      attempt.argument = "x " + attempt.process + " " + nextValue() + " y";
    }
  }

  @Override
  void apply(OpenOperation attempt) {
    if (attempt.argument != null) {
      content = (attempt.f.equals("put") ? "" : content) + attempt.argument;
      attempt.result = attempt.argument;
    } else {
      attempt.result = content.isEmpty() ? null : content;
    }
  }

  @Override
  void end(OpenOperation attempt, long event) {
    if (attempt.f.equals("append")) {
      acknowledged.add(String.valueOf(attempt.argument));
    }
  }

  /**
   * Removes a part from the result of a get, although it was appended before the get began. If
   * there are puts, adds a part that nobody has appended instead.
   */
  @Override
  boolean falsify(OpenOperation attempt) {
    if (!attempt.f.equals("get") || !(attempt.result instanceof String text)) {
      return false;
    }
    if (hasPuts) {
      attempt.result = text + "?";
      return true;
    }
    if (attempt.knownAtInvocation == 0) {
      return false;
    }
    attempt.result = text.replace(acknowledged.get((int) attempt.knownAtInvocation - 1), "");
    return true;
  }
}
