package minos.check.calls;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import minos.model.Access;
import minos.model.Call;
import minos.model.Model;
import minos.model.OneValue;

/**
 * The strings that the calls on an object observe, if some calls append to a string.
 *
 * <p>Concurrent appends produce a different string in each order, which makes very many states. But
 * a string that is not a prefix of an observed string can never be observed, whatever is appended
 * to it. The same calls are possible after all such strings, so the search treats them as one
 * state.
 */
final class TextsFoundByCalls {
  private final TreeSet<String> observed = new TreeSet<>();
  private final boolean hasAppends;

  /**
   * Collects the observed strings.
   *
   * @param kinds all calls that the search may consider, later ones included
   */
  TextsFoundByCalls(Model<?> model, List<Call> kinds) {
    boolean appends = false;
    for (Call call : model instanceof OneValue ? kinds : List.<Call>of()) {
      Optional<Access> access = model.access(call);
      appends |= access.isEmpty();
      if (access.orElse(Access.NONE).found() instanceof String text) {
        observed.add(text);
      }
    }
    hasAppends = appends;
  }

  /** Whether a state is a string that no call observes, now or after any appends. */
  boolean isNeverObserved(Object state) {
    return hasAppends
        && state instanceof Optional<?> value
        && value.orElse(null) instanceof String text
        && !isObservedPrefix(text);
  }

  private boolean isObservedPrefix(String text) {
    String next = observed.ceiling(text);
    return next != null && next.startsWith(text);
  }
}
