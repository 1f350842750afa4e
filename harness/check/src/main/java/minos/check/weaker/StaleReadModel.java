package minos.check.weaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.model.Call;
import minos.model.DerivedModel;
import minos.model.Model;

/**
 * A model whose reads may return a state that is a few changes old (k-atomicity, Aiyer and others
 * 2005). Its state lists the base model's states that a read may return. The last of them is the
 * current one, to which changes apply.
 *
 * @param maxChangesBehind how many changes a read may be behind
 */
record StaleReadModel<S>(Model<S> baseModel, int maxChangesBehind)
    implements DerivedModel<List<S>> {

  @Override
  public String name() {
    return baseModel.name();
  }

  @Override
  public List<S> initial() {
    return List.of(baseModel.initial());
  }

  @Override
  public Optional<List<S>> step(List<S> states, Call call) {
    if (baseModel.onlyReads(call)) {
      return states.stream().anyMatch(state -> baseModel.step(state, call).isPresent())
          ? Optional.of(states)
          : Optional.empty();
    }
    return baseModel.step(states.getLast(), call).map(next -> appendState(states, next));
  }

  private List<S> appendState(List<S> states, S next) {
    if (next.equals(states.getLast())) {
      return states;
    }
    List<S> longer = new ArrayList<>(states);
    longer.add(next);
    int oldestReadable = Math.max(0, longer.size() - 1 - maxChangesBehind);
    return List.copyOf(longer.subList(oldestReadable, longer.size()));
  }

  @Override
  public boolean needsProcess() {
    return baseModel.needsProcess();
  }

  @Override
  public boolean onlyReads(Call call) {
    return baseModel.onlyReads(call);
  }

  @Override
  public String describe(List<S> states) {
    return states.size() == 1
        ? baseModel.describe(states.getLast())
        : "%s (before: %s)"
            .formatted(
                baseModel.describe(states.getLast()),
                String.join(
                    ", ",
                    states.subList(0, states.size() - 1).stream()
                        .map(baseModel::describe)
                        .toList()));
  }
}
