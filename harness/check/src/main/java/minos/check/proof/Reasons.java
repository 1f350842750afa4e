package minos.check.proof;

import java.util.AbstractList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The sentences of a verdict or an explanation. To their users they are a list of texts with
 * indices; the list also keeps the {@link Reason} of each, which a copy of it does not.
 */
public final class Reasons extends AbstractList<String> {
  private final List<Reason> all;

  private Reasons(List<Reason> all) {
    this.all = List.copyOf(all);
  }

  public static List<String> of(List<Reason> all) {
    return new Reasons(all);
  }

  public static List<String> of(Reason one) {
    return of(List.of(one));
  }

  /** The reasons of some sentences; those of any other list refer to nothing. */
  public static List<Reason> in(List<String> sentences) {
    return sentences instanceof Reasons typed
        ? typed.all
        : sentences.stream().map(Reason::of).toList();
  }

  public static List<String> concat(List<String> first, List<String> second) {
    return of(Stream.concat(in(first).stream(), in(second).stream()).toList());
  }

  public static List<String> map(List<String> sentences, UnaryOperator<Reason> change) {
    return of(in(sentences).stream().map(change).toList());
  }

  public static List<String> without(List<String> sentences, List<String> others) {
    return of(in(sentences).stream().filter(it -> !others.contains(it.toString())).toList());
  }

  @Override
  public String get(int index) {
    return all.get(index).toString();
  }

  @Override
  public int size() {
    return all.size();
  }
}
