package minos.history.convert;

import java.util.Set;
import java.util.stream.Collectors;
import minos.history.Columns;
import minos.history.Mismatch;
import minos.history.Op;

/**
 * Writes histories for porcupine's key-value tests: maps with get, put and append, strings as keys
 * and values, and no failed operations.
 */
final class PorcupineKvWriter implements OpWriter {
  private final ConversionLosses losses;

  /** Indices of invocations that failed. */
  private final Set<Long> failedInvocations;

  PorcupineKvWriter(Columns columns, ConversionLosses losses) {
    this.losses = losses;
    this.failedInvocations =
        columns
            .operations()
            .filter(columns::isFailed)
            .mapToObj(operation -> columns.invocationIndex(operation))
            .collect(Collectors.toSet());
  }

  @Override
  public String line(Op op) throws NotRepresentableException {
    if (op.isByNemesis()) {
      losses.add("omits nemesis events");
      return "";
    }
    if (failedInvocations.contains(op.index()) || op.type() == Op.Type.FAIL) {
      if (Mismatch.of(op) != Mismatch.NO) {
        throw new NotRepresentableException(op, "porcupine's kv has no cas that has read its key");
      }
      losses.add("omits failed operations");
      return "";
    }
    if (op.type() == Op.Type.INFO) {
      losses.add("omits completions of unknown outcome");
      return "";
    }
    if (!(op.key() instanceof String key)) {
      throw new NotRepresentableException(
          op, "porcupine's kv needs strings as keys, not " + op.key());
    }
    String f = kvName(op);
    boolean isGetWithoutValue = op.value() == null && f.equals("get");
    if (!isGetWithoutValue && !(op.value() instanceof String)) {
      throw new NotRepresentableException(
          op, "porcupine's kv needs strings as values, not " + op.value());
    }
    losses.add("omits index and time");
    for (String name : op.extra().keySet()) {
      losses.addField(op, name);
    }
    return "{:process %d, :type :%s, :f :%s, :key %s, :value %s}\n"
        .formatted(
            op.process(),
            op.type() == Op.Type.INVOKE ? "invoke" : "ok",
            f,
            EdnText.value(key),
            EdnText.value(op.value()));
  }

  private static String kvName(Op op) throws NotRepresentableException {
    return switch (op.f()) {
      case "get", "read" -> "get";
      case "put", "write" -> "put";
      case "append" -> "append";
      default ->
          throw new NotRepresentableException(
              op, "porcupine's kv supports get, put and append, not " + op.f());
    };
  }
}
