package minos.model;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A register that holds the value of one key in a key-value store: {@code get}, {@code put}, {@code
 * delete}, {@code cas} of {@code [old, new]}, and {@code append} of a string; {@code read} and
 * {@code write} are aliases of get and put. A get returns null if the key is absent: initially and
 * after a delete. A delete is ok even if the key is absent. An append treats an absent key as the
 * empty string. A failed cas implies nothing.
 */
public final class KeyValue extends OneValue {
  public KeyValue() {
    this(null, NilReads.ABSENT);
  }

  /**
   * Creates the model with an initial value.
   *
   * @param initial the value before the first write; null for nil
   */
  public KeyValue(@Nullable Object initial) {
    this(initial, NilReads.ABSENT);
  }

  /**
   * Creates the model with an initial value and a rule for nil reads.
   *
   * @param nilReads how to interpret a read that returns null
   */
  public KeyValue(@Nullable Object initial, NilReads nilReads) {
    super(initial, nilReads);
  }

  @Override
  public KeyValue startingWith(@Nullable Object value) {
    return new KeyValue(value, nilReads());
  }

  @Override
  public String name() {
    return "key-value";
  }

  @Override
  public Optional<Deed> deed(String f) {
    return switch (f) {
      case "get", "read" -> Optional.of(Deed.READ);
      case "put", "write" -> Optional.of(Deed.WRITE);
      case "cas" -> Optional.of(Deed.SWAP);
      case "delete" -> Optional.of(Deed.DELETE);
      case "append" -> Optional.of(Deed.APPEND);
      default -> Optional.empty();
    };
  }

  @Override
  String operationNames() {
    return "get, put, cas, delete and append";
  }
}
