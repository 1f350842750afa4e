package minos.kv;

import java.util.Optional;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import org.jspecify.annotations.Nullable;

/** The value of one key in the store; may be absent. */
public final class StoredRegister implements StoredObject {
  /** The value, or null if there is none; an Optional would cost 16 MB for a million registers. */
  private @Nullable String value;

  StoredRegister() {}

  /** A change of a register. */
  public sealed interface Change extends Command.Change
      permits Command.Change.Put, Command.Change.CompareAndSet, Command.Change.Delete {}

  static Reply execute(Change change, NamedObjects store) {
    return switch (change) {
      case Command.Change.Put(String key, String value) ->
          store.withObjectOrCreate(key, StoredRegister::new, register -> register.put(value));
      case Command.Change.CompareAndSet(String key, String expected, String value) ->
          store.withObjectOrDefault(
              key, new StoredRegister(), register -> register.compareAndSet(expected, value));
      case Command.Change.Delete(String key) ->
          store.withObjectOrDefault(
              key,
              new StoredRegister(),
              register -> {
                store.remove(key);
                return new Reply.Done();
              });
    };
  }

  static Reply query(StateQuery.Get query, NamedObjects store) {
    return store.withObjectOrDefault(
        query.key(), new StoredRegister(), register -> new Reply.Value(register.value()));
  }

  private Reply put(String newValue) {
    value = newValue;
    return new Reply.Done();
  }

  private Reply compareAndSet(String expected, String newValue) {
    boolean matched = expected.equals(value);
    if (matched) {
      value = newValue;
    }
    return new Reply.Swapped(matched);
  }

  private Optional<String> value() {
    return Optional.ofNullable(value);
  }

  @Override
  public void encode(Encoder to) {
    to.optionalString(value());
  }

  static StoredRegister decode(Decoder from) throws MalformedBytesException {
    StoredRegister register = new StoredRegister();
    register.value = from.optionalString().orElse(null);
    return register;
  }
}
