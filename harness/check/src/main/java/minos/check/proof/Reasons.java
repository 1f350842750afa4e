package minos.check.proof;

import java.util.AbstractList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The sentences of a verdict or an explanation, as strings that name operations by index. Also
 * keeps the {@link Reason} behind each string. A plain copy of the list loses the reasons, so use
 * the methods here to transform it.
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

  /** Returns the reason behind each sentence. Plain strings become reasons without references. */
  public static List<Reason> fromSentences(List<String> sentences) {
    return sentences instanceof Reasons typed
        ? typed.reasons
        : sentences.stream().map(Reason::of).toList();
  }

  public static List<String> concat(List<String> first, List<String> second) {
    return of(
        Stream.concat(fromSentences(first).stream(), fromSentences(second).stream()).toList());
  }

  public static List<String> map(List<String> sentences, UnaryOperator<Reason> change) {
    return of(fromSentences(sentences).stream().map(change).toList());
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
