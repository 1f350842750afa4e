package minos.history.convert;

import java.util.Locale;
import minos.history.Op;

/** Writes Jepsen's {@code history.txt}: process, type, operation, value and error between tabs. */
record JepsenTextWriter(EdnKeyStyle keys) implements OpWriter {

  @Override
  public String line(Op op) {
    Object value = op.isByNemesis() ? op.value() : EdnNameStyle.KEYWORDS.value(op.value());
    Object error = op.extra().get("error");
    return String.join(
            "\t",
            EdnText.process(op),
            ":" + op.type().name().toLowerCase(Locale.ROOT),
            EdnText.name(op.f()),
            EdnText.value(keys.withKey(op, value)))
        + (error == null ? "" : "\t" + String.valueOf(error).replaceAll("\\s+", " "))
        + "\n";
  }
}
