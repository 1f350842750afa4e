package minos.recorded.infer;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import minos.history.Columns;
import minos.history.Indices;
import minos.history.Values;

/**
 * What some updates of a history returned. Most models ignore that, which is right only if it
 * repeats the argument or merely acknowledges it.
 *
 * @param telling the operations whose results say more than that
 * @param areOldValues whether all results can be values that the updates replaced
 * @param hasFirst whether some update returned nothing, as the first one of a key would
 */
record UpdateResults(List<Integer> telling, boolean areOldValues, boolean hasFirst) {
  /** The operations of built-in models and checks whose result may be a mere acknowledgement. */
  static final List<String> UPDATES =
      List.of(
          ("write put append delete cas add remove inc increment decrement enqueue push acquire"
                  + " release broadcast transfer insert refresh")
              .split(" "));

  private static final Set<String> ACKNOWLEDGEMENTS =
      Set.of("", "0", "true", "ok", "success", "done", "stored", "[]", "{}");

  /** The results of the operations with these names. */
  static UpdateResults of(Columns columns, List<String> names) {
    boolean[] does = named(columns, names);
    int[] differing =
        Indices.where(
            columns.size(),
            one ->
                does[columns.f(one)]
                    && columns.isOk(one)
                    && columns.result(one) != columns.argument(one));
    Values values = columns.values();
    BitSet written = new BitSet();
    for (int one = 0; one < columns.size() && differing.length > 0; one++) {
      written.set(columns.argument(one));
      written.set(Math.max(Values.NIL, values.second(columns.argument(one))));
    }
    int empty = values.find("");
    IntPredicate isNothing =
        one -> columns.result(one) == Values.NIL || columns.result(one) == empty;
    List<Integer> telling =
        Arrays.stream(differing)
            .filter(isNothing.negate())
            .filter(one -> !isAcknowledgement(columns, one, written))
            .boxed()
            .toList();
    if (telling.isEmpty()) {
      return new UpdateResults(telling, false, false);
    }
    int all =
        Indices.where(columns.size(), one -> does[columns.f(one)] && columns.isOk(one)).length;
    boolean areOld =
        2L * differing.length > all
            && telling.stream()
                .allMatch(one ->
                    names.contains("append")
                        ? isOldText(columns, one)
                        : written.get(columns.result(one)));
    return new UpdateResults(telling, areOld, Arrays.stream(differing).anyMatch(isNothing));
  }

  /** For each name in the columns, whether it is among these. */
  static boolean[] named(Columns columns, List<String> names) {
    boolean[] named = new boolean[columns.fs()];
    for (int f = 0; f < named.length; f++) {
      named[f] = names.contains(columns.fAt(f));
    }
    return named;
  }

  /** A 0 may as well be an old count or a refused cas, and any written value the one replaced. */
  private static boolean isAcknowledgement(Columns columns, int update, BitSet written) {
    String f = columns.fAt(columns.f(update));
    String result =
        String.valueOf(columns.values().get(columns.result(update))).toLowerCase(Locale.ROOT);
    return ACKNOWLEDGEMENTS.contains(result)
        && !(result.equals("0") && f.matches("cas|add|inc|increment|decrement"))
        && !(written.get(columns.result(update)) && f.matches("put|write"));
  }

  /** Some stores return the text after the append instead. */
  private static boolean isOldText(Columns columns, int append) {
    return columns.values().get(columns.result(append)) instanceof String text
        && !text.endsWith(String.valueOf(columns.values().get(columns.argument(append))));
  }
}
