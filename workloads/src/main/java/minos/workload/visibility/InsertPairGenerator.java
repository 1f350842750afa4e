package minos.workload.visibility;

import java.util.List;
import java.util.Map;
import minos.generate.Generator;

/**
 * Reads each key twice, and issues two inserts as follow-ups of the first read: only follow-up
 * operations start simultaneously, whatever the request rate.
 */
record InsertPairGenerator(long number) implements Generator {
  private static final Map<String, Object> ROWS = Map.of("object", "rows");

  /** How many keys later a key is read again. */
  private static final long LAG = 5;

  static Invocation read(long key) {
    return new Invocation("read", key, null, ROWS);
  }

  @Override
  public Next next(Context context) {
    return new Next.Invoke(
        number % 2 == 0
            ? new Invocation("read", number / 2, null, Map.of("object", "rows", "first", true))
            : read(Math.max(0, number / 2 - LAG)),
        new InsertPairGenerator(number + 1));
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
