package minos.store.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** Finds keys embedded in an operation's value, as in transactions. Pure. */
public final class EmbeddedKeys {
  private EmbeddedKeys() {}

  /** Whether the operation's keys are embedded in its invocation value. */
  public static boolean hasKeysInValue(Op op) {
    String objectKind = StoreOperations.objectKind(op);
    return switch (op.f()) {
      case "txn", "send", "send-commit", "send-abort", "poll" ->
          StoreOperations.BUILT_IN_OBJECTS.contains(objectKind);
      case "transfer" -> objectKind.equals("bank");
      case "inc", "read" -> objectKind.equals("monotonic");
      default -> false;
    };
  }

  /** Whether the operation reads all accounts of a bank, so that only its result names the keys. */
  public static boolean readsAllAccounts(Op op) {
    return op.f().equals("read") && StoreOperations.objectKind(op).equals("bank");
  }

  /** Replaces each key in the value or in the result of an operation. */
  public static @Nullable Object replace(
      Op op, @Nullable Object value, UnaryOperator<Object> replacement) {
    if (value == null || !(hasKeysInValue(op) || readsAllAccounts(op))) {
      return value;
    }
    if (value instanceof Map<?, ?> fields) {
      return replaceInMap(op, fields, replacement);
    }
    if (value instanceof List<?> elements) {
      // A step of a txn is [f, key, value]. A send is [key, message].
      return switch (op.f()) {
        case "txn" -> elements.stream().map(step -> replaceKeyAt(step, 1, replacement)).toList();
        case "send" -> replaceKeyAt(elements, 0, replacement);
        case "send-commit", "send-abort" ->
            elements.stream().map(send -> replaceKeyAt(send, 0, replacement)).toList();
        default -> elements.stream().map(key -> replaceKey(key, replacement)).toList();
      };
    }
    return op.f().equals("inc") ? replacement.apply(value) : value;
  }

  private static Object replaceInMap(Op op, Map<?, ?> fields, UnaryOperator<Object> replacement) {
    Map<String, @Nullable Object> replaced = new TreeMap<>();
    fields.forEach((name, value) -> {
      String field = String.valueOf(name);
      // In a transfer, the keys are the values of "from" and "to". Elsewhere, they are field names.
      if (op.f().equals("transfer")) {
        replaced.put(field, field.equals("amount") ? value : replaceKey(value, replacement));
      } else {
        replaced.put(replacement.apply(field).toString(), value);
      }
    });
    return replaced;
  }

  private static @Nullable Object replaceKeyAt(
      @Nullable Object list, int index, UnaryOperator<Object> replacement) {
    if (!(list instanceof List<?> elements) || elements.size() <= index) {
      return list;
    }
    List<@Nullable Object> copy = new ArrayList<>(elements);
    copy.set(index, replaceKey(copy.get(index), replacement));
    return copy;
  }

  private static @Nullable Object replaceKey(
      @Nullable Object key, UnaryOperator<Object> replacement) {
    return key == null ? null : replacement.apply(key);
  }
}
