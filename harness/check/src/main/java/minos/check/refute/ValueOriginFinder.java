package minos.check.refute;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import minos.check.proof.Certificate;
import minos.history.Columns;
import minos.history.Operation;
import minos.history.Values;
import org.jspecify.annotations.Nullable;

/**
 * Finds the likely origin of a value that was read before it was written. Candidates are a failed
 * write, a later write, or a write of a similar value, such as "1" for 1, in this order.
 */
public final class ValueOriginFinder {
  private static final Set<String> WRITE_NAMES =
      Set.of("write", "put", "cas", "enqueue", "push", "add", "append");

  private final Columns columns;
  private final Certificate.Unfounded certificate;
  private final long readCompletion;
  private final Map<Integer, Boolean> isAlikeCache = new HashMap<>();

  private ValueOriginFinder(Columns columns, Certificate.Unfounded certificate) {
    this.columns = columns;
    this.certificate = certificate;
    readCompletion = certificate.finder().completion().orElseThrow().index();
  }

  /**
   * Adds the origin of the value to the certificate, if it was found.
   *
   * @param operations all operations on the object, by their numbers in the columns
   */
  public static Certificate withOrigin(
      Columns columns, IntStream operations, Certificate.Unfounded certificate) {
    return new ValueOriginFinder(columns, certificate)
        .findOrigin(operations)
        .map(origin ->
            new Certificate.Unfounded(certificate.finder(), certificate.value(), List.of(origin)))
        .orElse(certificate);
  }

  private Optional<Operation> findOrigin(IntStream operations) {
    int readValueId = columns.values().find(certificate.value());
    Operation lateWrite = null;
    Operation similar = null;
    for (int operation : operations.toArray()) {
      if (!WRITE_NAMES.contains(columns.fAt(columns.f(operation)))) {
        continue;
      }
      int writtenValue = writtenValue(operation);
      if (columns.isFailed(operation)) {
        if (writtenValue == readValueId && beganBeforeReadEnded(operation)) {
          return Optional.of(columns.operation(operation));
        }
      } else if (writtenValue == readValueId && lateWrite == null) {
        lateWrite = columns.operation(operation);
      } else if (similar == null
          && isAlikeCache.computeIfAbsent(writtenValue, this::isAlike)
          && beganBeforeReadEnded(operation)) {
        similar = columns.operation(operation);
      }
    }
    return Optional.ofNullable(lateWrite == null ? similar : lateWrite);
  }

  private int writtenValue(int operation) {
    int argument = columns.argument(operation);
    boolean isCas = columns.fAt(columns.f(operation)).equals("cas");
    int second = isCas ? columns.values().second(argument) : Values.NONE;
    return second == Values.NONE ? argument : second;
  }

  private boolean beganBeforeReadEnded(int operation) {
    return columns.operation(operation).invocation().index() < readCompletion;
  }

  private boolean isAlike(int writtenValue) {
    Object other = columns.values().get(writtenValue);
    return !Objects.equals(other, certificate.value()) && looksLike(other, certificate.value());
  }

  /** Whether two values of different types look the same, such as 1 and {@code "1"}. */
  private static boolean looksLike(@Nullable Object one, @Nullable Object other) {
    if (one == null || other == null || one.getClass() == other.getClass()) {
      return false;
    }
    String first = one.toString().strip();
    String second = other.toString().strip();
    return first.equals(second) || isSameNumber(first, second);
  }

  private static boolean isSameNumber(String one, String other) {
    try {
      return new BigDecimal(one).compareTo(new BigDecimal(other)) == 0;
    } catch (NumberFormatException e) {
      return false;
    }
  }
}
