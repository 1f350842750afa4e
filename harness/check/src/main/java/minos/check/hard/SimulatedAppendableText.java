package minos.check.hard;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Simulates a text that grows: half of the operations return it, the others append to it; if asked
 * for, one of ten replaces it.
 */
final class SimulatedAppendableText extends SimulatedObject {
  private final boolean isReplaced = shape.kind() == HistoryShape.Kind.TEXT;
  private final List<String> certain = new ArrayList<>();
  private String content = "";

  SimulatedAppendableText(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  void begin(OpenOperation attempt) {
    int choice = random.nextInt(10);
    attempt.certain = certain.size();
    attempt.f = choice < 5 ? "get" : isReplaced && choice == 9 ? "put" : "append";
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
      certain.add(String.valueOf(attempt.argument));
    }
  }

  /**
   * Removes a part from the result of a get, although it was appended before the get began. If
   * texts are replaced, adds a part that nobody has appended.
   */
  @Override
  boolean falsify(OpenOperation attempt) {
    if (!attempt.f.equals("get") || !(attempt.result instanceof String text)) {
      return false;
    }
    if (isReplaced) {
      attempt.result = text + "?";
      return true;
    }
    if (attempt.certain == 0) {
      return false;
    }
    attempt.result = text.replace(certain.get((int) attempt.certain - 1), "");
    return true;
  }
}
