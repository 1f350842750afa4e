package minos.history.convert;

import java.util.List;
import java.util.Map;
import minos.history.Op;
import minos.history.format.LogErrorColumn;
import org.jspecify.annotations.Nullable;

/** Writes histories as a Jepsen log: one event per line, without index, time and extra fields. */
record JepsenLogWriter(EdnKeyStyle keyStyle, ConversionLosses losses) implements OpWriter {

  @Override
  public String line(Op op) throws NotRepresentableException {
    if (keyStyle == EdnKeyStyle.FIELDS) {
      throw new NotRepresentableException(op, "a Jepsen log cannot represent keys");
    }
    if (!EdnText.isValidKeyword(op.f())) {
      throw new NotRepresentableException(
          op, "a Jepsen log cannot represent the operation " + op.f());
    }
    Object value = keyStyle.valueToWrite(op, op.value());
    if (containsMap(value)) {
      throw new NotRepresentableException(op, "a Jepsen log cannot represent the value " + value);
    }
    losses.add("omits index and time");
    String mismatch = LogErrorColumn.of(op);
    for (String name : op.extra().keySet()) {
      if (mismatch.isEmpty() || !name.equals(Op.MISMATCH)) {
        losses.addField(op, name);
      }
    }
    return "INFO  jepsen.util - %s\t:%s\t:%s\t%s\n"
        .formatted(EdnText.process(op), op.type().label(), op.f(), EdnText.value(value) + mismatch);
  }

  private static boolean containsMap(@Nullable Object value) {
    return value instanceof Map
        || (value instanceof List<?> list && list.stream().anyMatch(JepsenLogWriter::containsMap));
  }
}
