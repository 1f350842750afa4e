package minos.workload.visibility;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/**
 * Each key of a small group is written once, by a transaction of its own, while others read the
 * whole group.
 */
public final class LongForkWorkload extends NamedWorkload {
  private static final Map<String, Object> REGISTER = Map.of("object", "register");
  private static final int KEYS_PER_GROUP = 3;
  private static final int OPERATIONS_PER_GROUP = 9;

  public LongForkWorkload() {
    super("long-fork", "no two transactions see two writes in opposite orders");
  }

  @Override
  public boolean appliesTo(Isolation promised) {
    return promised.level().isAtLeast(Isolation.Level.PREFIX);
  }

  /** A read follows each write, so that reads see some writes of a group, but not all. */
  @Override
  public Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) -> {
          long group = number / OPERATIONS_PER_GROUP;
          long step = number % OPERATIONS_PER_GROUP;
          return step % 2 == 0 && step / 2 < KEYS_PER_GROUP
              ? new Invocation(
                  "txn",
                  null,
                  List.of(List.of("w", group * KEYS_PER_GROUP + step / 2, 1L)),
                  REGISTER)
              : read(group);
        });
  }

  private static Invocation read(long group) {
    return new Invocation(
        "txn",
        null,
        LongStream.range(0, KEYS_PER_GROUP)
            .mapToObj(key -> Arrays.asList("r", group * KEYS_PER_GROUP + key, null))
            .toList(),
        REGISTER);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.once(read(0));
  }

  /** Its transactions are ordinary ones, so all else that the store promises is checked, too. */
  @Override
  public Checker checker(Options options) {
    return new ComposedChecker(
        name(),
        List.of(
            AggregateChecks.named("long-fork:strict").orElseThrow(),
            new IsolationChecker(options.isolation())));
  }
}
