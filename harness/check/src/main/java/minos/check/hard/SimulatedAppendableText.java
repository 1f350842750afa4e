package minos.check.hard;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Simulates a growing string: half of the operations are reads, the rest appends. For kind TEXT,
 * one operation in ten is a put.
 */
final class SimulatedAppendableText extends SimulatedObject {
  private final boolean hasPuts = shape.kind() == HistoryShape.Kind.TEXT;
  private final List<String> acknowledgedAppends = new ArrayList<>();
  private String content = "";

  SimulatedAppendableText(HistoryShape shape, SplittableRandom random) {
    super(shape, random);
  }

  @Override
  public void begin(OpenOperation op) {
    int choice = random.nextInt(10); // 0-4: get; 5-8: append; 9: put or append
    op.savedAtInvocation = acknowledgedAppends.size();
    if (choice < 5) {
      op.f = "get";
    } else {
      op.f = hasPuts && choice == 9 ? "put" : "append";
      op.argument = "x " + op.process + " " + nextValue() + " y";
    }
  }

  @Override
  public void apply(OpenOperation op) {
    if (op.argument != null) {
      content = (op.f.equals("put") ? "" : content) + op.argument;
      op.result = op.argument;
    } else {
      op.result = content.isEmpty() ? null : content;
    }
  }

  @Override
  public void end(OpenOperation op, long event) {
    if (op.f.equals("append")) {
      acknowledgedAppends.add(String.valueOf(op.argument));
    }
  }

  /**
   * Makes a get miss an append that completed before the get began. If there are puts, instead adds
   * a suffix that was never appended.
   */
  @Override
  public boolean falsify(OpenOperation op) {
    if (!op.f.equals("get") || !(op.result instanceof String text)) {
      return false;
    }
    if (hasPuts) {
      op.result = text + "?";
      return true;
    }
    int appendsBeforeGet = (int) op.savedAtInvocation;
    if (appendsBeforeGet == 0) {
      return false;
    }
    String missedAppend = acknowledgedAppends.get(appendsBeforeGet - 1);
    op.result = text.replace(missedAppend, "");
    return true;
  }
}
