package minos.history.convert;

import java.util.Map;
import minos.history.Op;

/** Writes histories as EDN with one map per line, like Jepsen's {@code history.edn}. */
record EdnWriter(EdnKeyStyle keyStyle, EdnNameStyle nameStyle, ConversionLosses losses)
    implements OpWriter {
  private static final int LINE_CHARS = 112;

  @Override
  public String line(Op op) throws NotRepresentableException {
    StringBuilder line = new StringBuilder(LINE_CHARS);
    line.append("{:index ").append(op.index());
    line.append(", :time ").append(op.time());
    line.append(", :process ").append(EdnText.process(op));
    line.append(", :type :").append(op.type().label());
    line.append(", :f ").append(EdnText.keywordOrString(op.f()));
    boolean isClientOp = !op.isByNemesis();
    if (isClientOp && keyStyle == EdnKeyStyle.FIELDS) {
      EdnText.append(op.key(), line.append(", :key "));
      losses.add("uses :key, which Jepsen and Knossos ignore");
    }
    Object value = isClientOp ? nameStyle.convert(op.value()) : op.value();
    EdnText.append(keyStyle.valueToWrite(op, value), line.append(", :value "));
    for (Map.Entry<String, Object> field : op.extra().entrySet()) {
      boolean isException = field.getKey().equals("exception");
      Object content = isException ? nameStyle.convert(field.getValue()) : field.getValue();
      line.append(", ").append(EdnText.keywordOrString(field.getKey()));
      EdnText.append(content, line.append(' '));
    }
    return line.append("}\n").toString();
  }
}
