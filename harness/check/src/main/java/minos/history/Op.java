package minos.history;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One line of a history: the invocation of an operation ({@link Type#INVOKE}) or its completion.
 *
 * <p>Key, value and extra are converted so that equal JSON values are equal in Java: whole numbers
 * are Long, maps are sorted by key, and all are immutable.
 *
 * @param index position in the history, from 0
 * @param time nanoseconds since the run began
 * @param process the logical client, 0 or more; {@link #NEMESIS} for faults. A process has at most
 *     one open operation and is never used again after an {@link Type#INFO}
 * @param f name of the operation: read, write, cas, start-partition, ...
 * @param key the object, or null if there is only one
 * @param value a JSON value: null, Boolean, Long, String, List, Map (or Double, BigInteger,
 *     BigDecimal). The argument in an invocation, the result in a completion
 * @param extra further fields (error, node, term), sorted by name; see {@link #MISMATCH}
 */
public record Op(
    long index,
    long time,
    int process,
    Type type,
    String f,
    @Nullable Object key,
    @Nullable Object value,
    Map<String, Object> extra) {

  /** The number of the process that injects faults; files contain {@code "nemesis"} instead. */
  public static final int NEMESIS = -1;

  /**
   * The name of the field in which the nemesis records how far each node's clock is ahead, in
   * milliseconds.
   */
  public static final String CLOCK_OFFSETS = "clock-offsets";

  /**
   * The name ({@code f}) of the op with which the nemesis records each change in the set of
   * self-declared leaders.
   */
  public static final String LEADERS = "leaders";

  /** Field of a completion that lists the requests, redirects and raw answers of its operation. */
  public static final String EXCHANGE = "exchange";

  /** The field of a completion for the node that answered, if another one redirected the client. */
  public static final String REDIRECTED_TO = "redirected-to";

  /** The field of an info completion if a node refused what another one may have applied. */
  public static final String REFUSED_AFTER_REDIRECT = "refused-after-redirect";

  /**
   * The field of a failed read whose answer may mean that the key is absent. Its value is what it
   * would have read then.
   */
  public static final String MAYBE_ABSENT = "maybe-absent";

  /**
   * The field of a failed {@code cas} that is true if the store refused it because the value
   * differed, so that it has read its key. It is {@code "maybe"} if the refusal may mean that.
   */
  public static final String MISMATCH = "mismatch";

  /** Whether an op begins an operation, or how the operation ended (Jepsen's names). */
  public enum Type {
    INVOKE,
    /** The operation happened. */
    OK,
    /** The operation certainly did not happen and never will. */
    FAIL,
    /**
     * The outcome is unknown: the operation may have happened, may happen later, or may never
     * happen.
     */
    INFO;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** The name in files, such as {@code invoke}. */
    public String label() {
      return label;
    }
  }

  /**
   * Normalizes the key, the value and the extra fields.
   *
   * @throws IllegalArgumentException if a value is not a JSON value, or if the process is less than
   *     {@link #NEMESIS}
   */
  public Op {
    if (process < NEMESIS) {
      throw new IllegalArgumentException(
          "process must be at least 0, or " + NEMESIS + " for the nemesis, not " + process);
    }
    key = JsonValueNormalizer.canonical(key);
    value = JsonValueNormalizer.canonical(value);
    extra = JsonValueNormalizer.canonicalFields(extra);
  }

  public Op withTime(long newTime) {
    return new Op(index, newTime, process, type, f, key, value, extra);
  }

  public Op withValue(@Nullable Object newValue) {
    return new Op(index, time, process, type, f, key, newValue, extra);
  }

  public boolean isByNemesis() {
    return process == NEMESIS;
  }
}
