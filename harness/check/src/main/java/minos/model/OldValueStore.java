package minos.model;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KeyValue} in which one kind of update returns the value that it replaced, like {@code
 * Map.put} in Java. The empty string counts as nil, since recorders in Go write it for nil.
 *
 * @param returning the update that returns the old value: a write or an append
 * @param atFirst the value before the first write; null for nil
 */
public record OldValueStore(OneValue.Deed returning, @Nullable Object atFirst)
    implements Model<Optional<Object>> {
  private static final KeyValue PLAIN = new KeyValue();

  @Override
  public String name() {
    return returning == OneValue.Deed.APPEND ? "append-returns-old" : "put-returns-old";
  }

  @Override
  public Optional<Object> initial() {
    return emptyStringAsNil(atFirst);
  }

  @Override
  public Optional<Optional<Object>> step(Optional<Object> state, Call call) {
    OneValue.Deed deed =
        PLAIN
            .deed(call.f())
            .orElseThrow(() -> new UnknownOperationException(this, PLAIN.operationNames(), call));
    Optional<Optional<Object>> after =
        deed == OneValue.Deed.READ
            ? Optional.of(state)
            : PLAIN
                .step(state, call)
                .flatMap(value -> Optional.of(emptyStringAsNil(value.orElse(null))));
    boolean observesValue = call.known() && (deed == OneValue.Deed.READ || deed == returning);
    return observesValue && !emptyStringAsNil(call.result()).equals(state)
        ? Optional.empty()
        : after;
  }

  static Optional<Object> emptyStringAsNil(@Nullable Object value) {
    return "".equals(value) ? Optional.empty() : Optional.ofNullable(value);
  }

  @Override
  public boolean onlyReads(Call call) {
    return PLAIN.onlyReads(call);
  }

  @Override
  public String describe(Optional<Object> state) {
    return PLAIN.describe(state);
  }
}
