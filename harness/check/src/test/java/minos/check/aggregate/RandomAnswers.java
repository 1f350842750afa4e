package minos.check.aggregate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import minos.history.History;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** Generates small histories with results chosen by a test. */
final class RandomAnswers {
  private static final int OPEN_MAX = 3;

  private RandomAnswers() {}

  /** An operation of a client. */
  record Does(String f, @Nullable Object value) {}

  /**
   * @param does chooses the next operation
   * @param answer returns its result
   */
  static History of(
      SplittableRandom random, Supplier<Does> does, Function<Does, @Nullable Object> answer) {
    List<Op> ops = new ArrayList<>();
    Map<Integer, Does> open = new TreeMap<>();
    int events = 1 + random.nextInt(20);
    for (int event = 0; event < events; event++) {
      if (open.size() == OPEN_MAX || (!open.isEmpty() && random.nextBoolean())) {
        int process = List.copyOf(open.keySet()).get(random.nextInt(open.size()));
        Does done = Objects.requireNonNull(open.remove(process));
        int chance = random.nextInt(10);
        Op.Type type = chance == 0 ? Op.Type.FAIL : chance == 1 ? Op.Type.INFO : Op.Type.OK;
        Object value = type == Op.Type.OK ? answer.apply(done) : done.value();
        ops.add(new Op(event, event, process, type, done.f(), null, value, Map.of()));
      } else {
        Does begun = does.get();
        open.put(event, begun);
        ops.add(
            new Op(event, event, event, Op.Type.INVOKE, begun.f(), null, begun.value(), Map.of()));
      }
    }
    return new History(ops);
  }
}
