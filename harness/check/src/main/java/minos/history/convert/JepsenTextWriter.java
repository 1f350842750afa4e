package minos.history.convert;

import java.util.Arrays;
import java.util.Locale;
import minos.history.Op;

/** Writes Jepsen's {@code history.txt}: process, type, operation, value and error between tabs. */
record JepsenTextWriter(EdnKeyStyle keys) implements OpWriter {

  @Override
  public String line(Op op) {
    boolean client = !op.isByNemesis();
    Object value = client ? EdnNameStyle.KEYWORDS.value(op.value()) : op.value();
    Object error = op.extra().get("error");
    return String.join(
            "\t",
            client ? String.valueOf(op.process()) : ":nemesis",
            ":" + op.type().name().toLowerCase(Locale.ROOT),
            EdnText.name(op.f()),
            EdnText.value(
                client && keys == EdnKeyStyle.TUPLES ? Arrays.asList(op.key(), value) : value))
        + (error == null ? "" : "\t" + String.valueOf(error).replaceAll("\\s+", " "))
        + "\n";
  }
}
