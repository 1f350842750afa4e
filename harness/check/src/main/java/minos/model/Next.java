package minos.model;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What a step of a model gives: the states that a call may leave, or why it is impossible.
 *
 * @param states empty if the call cannot have its result
 * @param reason for that, which the explanation of a violation quotes; may be empty
 */
public record Next<S>(Set<S> states, String reason) {
  public static <S> Next<S> state(S state) {
    return new Next<>(Set.of(state), "");
  }

  /**
   * For an object that has a choice which the result does not show, such as whether a lease has
   * expired.
   */
  public static <S> Next<S> anyOf(Collection<S> states) {
    return new Next<>(Collections.unmodifiableSet(new LinkedHashSet<>(states)), "");
  }

  public static <S> Next<S> impossible(String reason) {
    return new Next<>(Set.of(), reason);
  }
}
