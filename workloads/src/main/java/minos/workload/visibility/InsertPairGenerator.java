package minos.workload.visibility;

import java.util.List;
import java.util.Map;
import minos.generate.Generator;

/**
 * For each key, issues a read (marked {@code first}), two concurrent inserts, and later a second
 * read. The inserts come from {@link #after}, because follow-up operations start simultaneously,
 * while those from {@link #next} are spaced by the request rate.
 */
record InsertPairGenerator(long opIndex) implements Generator {
  private static final Map<String, Object> ROW_FIELDS = Map.of("object", "rows");

  /** Key k is read again after the first read of key k + REREAD_LAG. */
  private static final long REREAD_LAG = 5;

  static Invocation read(long key) {
    return new Invocation("read", key, null, ROW_FIELDS);
  }

  @Override
  public Next next(Context context) {
    long newestKey = opIndex / 2;
    boolean isFirstRead = opIndex % 2 == 0;
    return new Next.Invoke(
        isFirstRead
            ? new Invocation("read", newestKey, null, Map.of("object", "rows", "first", true))
            : read(Math.max(0, newestKey - REREAD_LAG)),
        new InsertPairGenerator(opIndex + 1));
  }

  @Override
  public List<Invocation> after(Invocation succeeded) {
    return succeeded.extra().containsKey("first")
        ? List.of(
            new Invocation("insert", succeeded.key(), 1L, ROW_FIELDS),
            new Invocation("insert", succeeded.key(), 2L, ROW_FIELDS))
        : List.of();
  }
}
