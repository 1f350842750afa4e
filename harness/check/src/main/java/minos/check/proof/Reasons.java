package minos.check.proof;

import java.util.AbstractList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The sentences of a verdict or an explanation. Callers see a list of strings that name operations
 * by index. The list also keeps the {@link Reason} behind each string; a copy loses them.
 */
public final class Reasons extends AbstractList<String> {
  private final List<Reason> reasons;

  private Reasons(List<Reason> reasons) {
    this.reasons = List.copyOf(reasons);
  }

  public static List<String> of(List<Reason> reasons) {
    return new Reasons(reasons);
  }

  public static List<String> of(Reason reason) {
    return of(List.of(reason));
  }

  /** The reasons behind the sentences; for a plain list of strings, reasons without references. */
  public static List<Reason> unwrap(List<String> sentences) {
    return sentences instanceof Reasons typed
        ? typed.reasons
        : sentences.stream().map(Reason::of).toList();
  }

  public static List<String> concat(List<String> first, List<String> second) {
    return of(Stream.concat(unwrap(first).stream(), unwrap(second).stream()).toList());
  }

  public static List<String> map(List<String> sentences, UnaryOperator<Reason> change) {
    return of(unwrap(sentences).stream().map(change).toList());
  }

  public static List<String> without(List<String> sentences, List<String> others) {
    return of(unwrap(sentences).stream().filter(it -> !others.contains(it.toString())).toList());
  }

  @Override
  public String get(int index) {
    return reasons.get(index).toString();
  }

  @Override
  public int size() {
    return reasons.size();
  }
}
