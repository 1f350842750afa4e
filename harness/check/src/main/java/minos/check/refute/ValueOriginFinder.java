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
 * Finds the likely origin of a value that was read before it was written. It prefers a failed
 * write, then a later write, then a write of a value that looks the same, such as "1" for 1.
 */
public final class ValueOriginFinder {
  private static final Set<String> WRITE_NAMES =
      Set.of("write", "put", "cas", "enqueue", "push", "add", "append");

  private final Columns columns;
  private final Certificate.UnwrittenValue certificate;
  private final long readCompletionIndex;
  private final Map<Integer, Boolean> looksAlikeByValueId = new HashMap<>();

  private ValueOriginFinder(Columns columns, Certificate.UnwrittenValue certificate) {
    this.columns = columns;
    this.certificate = certificate;
    readCompletionIndex = certificate.reader().completion().orElseThrow().index();
  }

  /**
   * Adds the origin of the value to the certificate, if it was found.
   *
   * @param operations all operations on the object, by their numbers in the columns
   */
  public static Certificate withOrigin(
      Columns columns, IntStream operations, Certificate.UnwrittenValue certificate) {
    return new ValueOriginFinder(columns, certificate)
        .findOrigin(operations)
        .map(origin ->
            new Certificate.UnwrittenValue(
                certificate.reader(), certificate.value(), List.of(origin)))
        .orElse(certificate);
  }

  private Optional<Operation> findOrigin(IntStream operations) {
    int readValueId = columns.values().find(certificate.value());
    Operation lateWrite = null;
    Operation similarWrite = null;
    for (int operation : operations.toArray()) {
      if (!WRITE_NAMES.contains(columns.nameOf(operation))) {
        continue;
      }
      int writtenValueId = writtenValueId(operation);
      if (columns.isFailed(operation)) {
        if (writtenValueId == readValueId && beganBeforeReadEnded(operation)) {
          return Optional.of(columns.operation(operation));
        }
      } else if (writtenValueId == readValueId && lateWrite == null) {
        lateWrite = columns.operation(operation);
      } else if (similarWrite == null
          && looksAlikeByValueId.computeIfAbsent(writtenValueId, this::looksLikeReadValue)
          && beganBeforeReadEnded(operation)) {
        similarWrite = columns.operation(operation);
      }
    }
    return Optional.ofNullable(lateWrite == null ? similarWrite : lateWrite);
  }

  private int writtenValueId(int operation) {
    int argument = columns.argument(operation);
    boolean isCas = columns.nameOf(operation).equals("cas");
    int casNewValue = isCas ? columns.values().second(argument) : Values.NONE;
    return casNewValue == Values.NONE ? argument : casNewValue;
  }

  private boolean beganBeforeReadEnded(int operation) {
    return columns.invocationIndex(operation) < readCompletionIndex;
  }

  private boolean looksLikeReadValue(int writtenValueId) {
    Object other = columns.values().get(writtenValueId);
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
