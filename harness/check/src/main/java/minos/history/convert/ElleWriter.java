package minos.history.convert;

import java.util.LinkedHashMap;
import java.util.Map;
import minos.history.IndependentTuples;
import minos.history.Op;

/**
 * Writes transactions in the form that Elle accepts: {@code [[:append 3 1] [:r 4 nil]]}.
 * Transactions without a completion get an info completion at the end, since Elle ignores them
 * otherwise.
 */
final class ElleWriter implements OpWriter {
  private final CompletionValueFiller valueFiller = new CompletionValueFiller();
  private final ConversionLosses losses;
  private final EdnWriter edn;

  /** The invocations without a completion so far, by process. */
  private final Map<Integer, Op> pending = new LinkedHashMap<>();

  private long lastIndex;
  private long lastTime;

  ElleWriter(ConversionLosses losses) {
    this.losses = losses;
    this.edn = new EdnWriter(EdnKeyStyle.NONE, EdnNameStyle.ELLE, losses);
  }

  @Override
  public String line(Op op) throws NotRepresentableException {
    if (op.isByNemesis()) {
      losses.add("omits nemesis events");
      return "";
    }
    Op filled = valueFiller.fillValue(op);
    if (op.key() != null || !IndependentTuples.isTransaction(filled.value())) {
      throw new NotRepresentableException(
          op, "Elle checks transactions, such as [[:append 3 1] [:r 4 nil]], not " + op.f());
    }
    if (op.type() == Op.Type.INVOKE) {
      pending.put(op.process(), op);
    } else {
      pending.remove(op.process());
    }
    lastIndex = op.index();
    lastTime = op.time();
    return edn.line(filled);
  }

  @Override
  public String footer() throws NotRepresentableException {
    StringBuilder tail = new StringBuilder();
    for (Op op : pending.values()) {
      lastIndex++;
      Op info =
          new Op(
              lastIndex,
              lastTime,
              op.process(),
              Op.Type.INFO,
              op.f(),
              /* key= */ null,
              op.value(),
              Map.of());
      tail.append(edn.line(info));
    }
    return tail.toString();
  }
}
