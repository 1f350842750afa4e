package minos.check;

import java.util.stream.Stream;

/** Finds the counterexamples of a verdict. */
public final class Counterexamples {
  private Counterexamples() {}

  /** Those of the verdict itself and of all its parts, in their order. */
  public static Stream<Counterexample> in(Verdict verdict) {
    return Stream.concat(
        verdict.counterexample().stream(), verdict.parts().stream().flatMap(Counterexamples::in));
  }
}
