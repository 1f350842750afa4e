package minos.check.anomaly.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a transaction on one key: the <em>external</em> value, which it read from other
 * transactions, and the values that it wrote.
 */
public final class TransactionKeyEffect {
  private final int key;
  private final List<@Nullable Object> writtenValues = new ArrayList<>();
  private boolean hasExternalRead;
  private @Nullable Object externalValue;
  private boolean hasRead;
  private @Nullable Object lastRead;
  private int writesSinceRead;
  private @Nullable String contradiction;
  private boolean readTwoValuesBeforeWriting;

  private TransactionKeyEffect(int key) {
    this.key = key;
  }

  /** Returns the effects of a transaction, one for each key. */
  public static Collection<TransactionKeyEffect> allOf(
      RecordedTransaction transaction, boolean hasListValues) {
    Map<Integer, TransactionKeyEffect> effects = new LinkedHashMap<>();
    for (MicroOp step : transaction.steps()) {
      TransactionKeyEffect effect = effects.computeIfAbsent(step.key(), TransactionKeyEffect::new);
      if (!step.isRead()) {
        effect.write(step.value());
      } else if (transaction.isCommitted()) {
        effect.read(hasListValues ? step.listValue() : step.value(), hasListValues);
      }
    }
    return List.copyOf(effects.values()); // a view would retain the much larger map
  }

  private void write(@Nullable Object value) {
    writtenValues.add(value);
    writesSinceRead++;
  }

  private void read(@Nullable Object value, boolean hasListValues) {
    if (hasListValues && value instanceof List<?> list) {
      readList(list);
    } else {
      readRegister(value);
    }
    lastRead = value;
    hasRead = true;
    writesSinceRead = 0;
  }

  private void readRegister(@Nullable Object value) {
    boolean isFirstAccess = writesSinceRead == 0 && !hasRead;
    if (!isFirstAccess) {
      Object expected = writesSinceRead > 0 ? writtenValues.getLast() : lastRead;
      if (!Objects.equals(expected, value)) {
        recordContradiction(value, String.valueOf(expected));
      }
      return;
    }
    externalValue = value;
    hasExternalRead = true;
  }

  private void readList(List<?> list) {
    List<@Nullable Object> ownAppends =
        writtenValues.subList(writtenValues.size() - writesSinceRead, writtenValues.size());
    int prefixLength = list.size() - ownAppends.size();
    boolean endsWithOwnAppends =
        prefixLength >= 0 && list.subList(prefixLength, list.size()).equals(ownAppends);
    if (hasRead) {
      List<?> previousRead = (List<?>) Objects.requireNonNull(lastRead);
      if (!endsWithOwnAppends || !list.subList(0, prefixLength).equals(previousRead)) {
        recordContradiction(
            list,
            ownAppends.isEmpty()
                ? previousRead.toString()
                : previousRead + " followed by " + ownAppends);
      }
    } else if (endsWithOwnAppends) {
      externalValue = list.subList(0, prefixLength);
      hasExternalRead = true;
    } else {
      recordContradiction(list, "a list that ends with " + ownAppends);
    }
  }

  private void recordContradiction(@Nullable Object read, String expected) {
    readTwoValuesBeforeWriting |= writtenValues.isEmpty();
    if (contradiction == null) {
      contradiction =
          "%s, but its own earlier reads and writes imply %s"
              .formatted(read == null ? "nil" : read, expected);
    }
  }

  public int key() {
    return key;
  }

  /** Whether the transaction read a value that existed before its own writes. */
  public boolean hasExternalRead() {
    return hasExternalRead;
  }

  /** The value or list read before the transaction's own writes; null if none. */
  public @Nullable Object externalValue() {
    return externalValue;
  }

  /** The list before the transaction's own writes. */
  public List<?> externalList() {
    return externalValue instanceof List<?> list ? list : List.of();
  }

  /** The values that the transaction wrote to the key, in order. */
  public List<@Nullable Object> writtenValues() {
    return writtenValues;
  }

  public boolean writes() {
    return !writtenValues.isEmpty();
  }

  /** Whether the transaction read two values of the key and then wrote it. */
  public boolean writesAfterReadingTwoValues() {
    return readTwoValuesBeforeWriting && writes();
  }

  /** How a read contradicts earlier reads or writes; call only if {@link #contradictsItself}. */
  public String describeContradiction(String keyName) {
    return "read " + keyName + " as " + contradiction;
  }

  public boolean contradictsItself() {
    return contradiction != null;
  }
}
