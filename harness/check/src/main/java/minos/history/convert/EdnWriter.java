package minos.history.convert;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import minos.history.Op;

/** Writes histories as EDN with one map per line, like Jepsen's {@code history.edn}. */
record EdnWriter(EdnKeyStyle keyStyle, EdnNameStyle nameStyle, ConversionLosses losses)
    implements OpWriter {

  @Override
  public String line(Op op) throws NotRepresentableException {
    List<String> fields = new ArrayList<>();
    fields.add(":index " + op.index());
    fields.add(":time " + op.time());
    fields.add(":process " + EdnText.process(op));
    fields.add(":type :" + op.type().name().toLowerCase(Locale.ROOT));
    fields.add(":f " + EdnText.keywordOrString(op.f()));
    boolean isClientOp = !op.isByNemesis();
    if (isClientOp && keyStyle == EdnKeyStyle.FIELDS) {
      fields.add(":key " + EdnText.value(op.key()));
      losses.add("uses :key, which Jepsen and Knossos ignore");
    }
    Object value = isClientOp ? nameStyle.convert(op.value()) : op.value();
    fields.add(":value " + EdnText.value(keyStyle.valueToWrite(op, value)));
    for (Map.Entry<String, Object> field : op.extra().entrySet()) {
      boolean isException = field.getKey().equals("exception");
      Object content = isException ? nameStyle.convert(field.getValue()) : field.getValue();
      fields.add(EdnText.keywordOrString(field.getKey()) + " " + EdnText.value(content));
    }
    return "{" + String.join(", ", fields) + "}\n";
  }
}
