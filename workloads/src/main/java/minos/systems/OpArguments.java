package minos.systems;

import java.util.List;
import minos.cluster.OperationArguments;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/** Reads the key and the arguments of an operation, and checks their types. */
public final class OpArguments {
  private OpArguments() {}

  public static String key(Op op) {
    return OperationArguments.key(op);
  }

  public static String text(Op op) {
    return OperationArguments.stringValue(op);
  }

  public static long number(Op op, @Nullable Object value) {
    return OperationArguments.requireLong(op, value);
  }

  public static List<Long> numbers(List<String> texts) {
    return texts.stream().map(Long::valueOf).toList();
  }

  /**
   * Creates the exception for an unsupported operation.
   *
   * @param objectKind the kind of object, in the plural
   * @param supported the operations that this kind supports
   */
  public static IllegalArgumentException unknown(Op op, String objectKind, String supported) {
    return new IllegalArgumentException(
        "raft-kv %s support %s, not %s".formatted(objectKind, supported, op.f()));
  }
}
