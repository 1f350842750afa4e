package minos.model;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The result of a model's step: the possible states after a call, or why the call is illegal.
 *
 * @param states empty if the call or its result is illegal
 * @param reason why the call is illegal, quoted in the explanation of a violation; may be empty
 */
public record Next<S>(Set<S> states, String reason) {
  public static <S> Next<S> state(S state) {
    return new Next<>(Set.of(state), "");
  }

  /**
   * Allows several next states if the result does not determine the state. Example: a lease may or
   * may not have expired.
   */
  public static <S> Next<S> anyOf(Collection<S> states) {
    return new Next<>(Collections.unmodifiableSet(new LinkedHashSet<>(states)), "");
  }

  public static <S> Next<S> impossible(String reason) {
    return new Next<>(Set.of(), reason);
  }
}
