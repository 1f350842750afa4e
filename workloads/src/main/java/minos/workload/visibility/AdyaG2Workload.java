package minos.workload.visibility;

import java.util.List;
import java.util.Map;
import minos.check.Checker;
import minos.check.anomaly.Isolation;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.generate.Generators;
import minos.workload.NamedWorkload;

/** Two transactions at once each insert a row for a key if they find none. */
public final class AdyaG2Workload extends NamedWorkload {
  private static final Map<String, Object> ROWS = Map.of("object", "rows");

  public AdyaG2Workload() {
    super("adya-g2", "of two inserts that each look for the other's row, at most one succeeds");
  }

  @Override
  public boolean appliesTo(Isolation promised) {
    return promised.level() == Isolation.Level.SERIALIZABLE;
  }

  @Override
  public Generator generator(Options options) {
    return new Pairs(0);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.once(read(0));
  }

  private static Invocation read(long key) {
    return new Invocation("read", key, null, ROWS);
  }

  @Override
  public Checker checker(Options options) {
    return RealTimeChecks.named("adya-g2", options);
  }

  /**
   * Reads each key twice. The inserts follow the first read, since only operations that follow
   * another one begin at the same moment at any rate.
   */
  private record Pairs(long number) implements Generator {
    /** How many keys later a key is read again. */
    private static final long LAG = 5;

    @Override
    public Next next(Context context) {
      return new Next.Invoke(
          number % 2 == 0
              ? new Invocation("read", number / 2, null, Map.of("object", "rows", "first", true))
              : read(Math.max(0, number / 2 - LAG)),
          new Pairs(number + 1));
    }

    @Override
    public List<Invocation> after(Invocation succeeded) {
      return succeeded.extra().containsKey("first")
          ? List.of(
              new Invocation("insert", succeeded.key(), 1L, ROWS),
              new Invocation("insert", succeeded.key(), 2L, ROWS))
          : List.of();
    }
  }
}
