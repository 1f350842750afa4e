package minos.check.calls;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import minos.model.Access;
import minos.model.Call;
import minos.model.Model;
import minos.model.OneValue;

/**
 * The texts that the calls on an object find, if some of them append to a text.
 *
 * <p>Appends that overlap leave another text in each order, which makes very many states. But a
 * text that none of the found ones begins with is never found, whatever is appended to it. So the
 * search can treat all such texts as one state: what is possible after one of them is possible
 * after each.
 */
final class TextsFoundByCalls {
  private final TreeSet<String> texts = new TreeSet<>();
  private final boolean isGrowing;

  /**
   * @param kinds all calls that the search may consider, later ones included
   */
  TextsFoundByCalls(Model<?> model, List<Call> kinds) {
    boolean appends = false;
    for (Call call : model instanceof OneValue ? kinds : List.<Call>of()) {
      Optional<Access> access = model.access(call);
      appends |= access.isEmpty();
      if (access.orElse(Access.NONE).found() instanceof String text) {
        texts.add(text);
      }
    }
    isGrowing = appends;
  }

  /** Whether a state is a text that no call finds, now or after any appends. */
  boolean isNeverFound(Object state) {
    return isGrowing
        && state instanceof Optional<?> value
        && value.orElse(null) instanceof String text
        && !begins(text);
  }

  private boolean begins(String text) {
    String next = texts.ceiling(text);
    return next != null && next.startsWith(text);
  }
}
