package minos.check.calls;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import minos.model.Call;
import minos.model.Model;
import minos.model.OneValue;
import minos.model.OneValue.Deed;
import org.jspecify.annotations.Nullable;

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
    for (Call call : kinds) {
      Optional<Deed> deed =
          model instanceof OneValue value ? value.deed(call.f()) : Optional.empty();
      appends |= deed.equals(Optional.of(Deed.APPEND));
      found(deed, call).ifPresent(texts::add);
    }
    isGrowing = appends;
  }

  private static Optional<String> found(Optional<Deed> deed, Call call) {
    @Nullable Object value =
        switch (deed.orElse(Deed.WRITE)) {
          case READ -> call.known() ? call.result() : null;
          case SWAP -> call.argument() instanceof List<?> pair ? pair.getFirst() : null;
          case WRITE, DELETE, APPEND -> null;
        };
    return value instanceof String text ? Optional.of(text) : Optional.empty();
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
