package minos.model;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.history.JavaValue;

/**
 * A model whose steps return any number of states. It tracks the set of possible states (subset
 * construction), so checkers can treat it as deterministic.
 */
public interface NondeterministicModel<S> extends Model<Set<S>> {
  Next<S> next(S state, Call call);

  default String describeState(S state) {
    return JavaValue.describe(state);
  }

  @Override
  default Optional<Set<S>> step(Set<S> states, Call call) {
    Set<S> after;
    if (states.size() == 1) {
      after = next(states.iterator().next(), call).states();
    } else {
      after = new LinkedHashSet<>();
      for (S state : states) {
        after.addAll(next(state, call).states());
      }
    }
    return after.isEmpty() ? Optional.empty() : Optional.of(after);
  }

  @Override
  default Optional<String> whyImpossible(Set<S> states, Call call) {
    return states.stream()
        .map(state -> next(state, call).reason())
        .filter(it -> !it.isBlank())
        .findFirst();
  }

  @Override
  default String describe(Set<S> states) {
    return states.stream().map(this::describeState).collect(Collectors.joining(" or "));
  }
}
