package minos.model;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A register with {@code read} and {@code write}. A null read means nil, the initial value. */
public final class Register extends OneValue {
  public Register() {
    this(/* initial= */ null, NilReads.ABSENT);
  }

  /**
   * Creates a register with an initial value.
   *
   * @param initial the value before the first write; null for nil
   */
  public Register(@Nullable Object initial) {
    this(initial, NilReads.ABSENT);
  }

  /**
   * Creates a register with an initial value and a rule for nil reads.
   *
   * @param nilReads how to interpret a read that returns null
   */
  public Register(@Nullable Object initial, NilReads nilReads) {
    super(initial, nilReads);
  }

  @Override
  public Register startingWith(@Nullable Object value) {
    return new Register(value, nilReads());
  }

  @Override
  public String name() {
    return "register";
  }

  @Override
  public Optional<Deed> deed(String f) {
    return switch (f) {
      case "read" -> Optional.of(Deed.READ);
      case "write" -> Optional.of(Deed.WRITE);
      default -> Optional.empty();
    };
  }

  @Override
  String operationNames() {
    return "read and write";
  }
}
