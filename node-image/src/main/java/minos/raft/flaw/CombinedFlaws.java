package minos.raft.flaw;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.raft.RaftRules;
import org.jspecify.annotations.Nullable;

/** The rules of Raft with several flaws: each rule is decided by the flaw that breaks it. */
final class CombinedFlaws implements InvocationHandler {
  private final List<Flaw> flaws;
  private final Map<Method, Flaw> flawsByRule = new HashMap<>();

  private CombinedFlaws(List<Flaw> flaws) {
    this.flaws = flaws;
    for (Method rule : RaftRules.class.getMethods()) {
      List<Flaw> breaking = flaws.stream().filter(it -> Flaws.breaks(it.getClass(), rule)).toList();
      if (breaking.size() > 1) {
        throw new IllegalArgumentException(
            "the flaws %s and %s break the same rule; drop one"
                .formatted(breaking.get(0).card().id(), breaking.get(1).card().id()));
      }
      breaking.forEach(flaw -> flawsByRule.put(rule, flaw));
    }
  }

  static RaftRules of(List<Flaw> flaws) {
    return (RaftRules)
        Proxy.newProxyInstance(
            RaftRules.class.getClassLoader(),
            new Class<?>[] {RaftRules.class},
            new CombinedFlaws(flaws));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method rule, @Nullable Object @Nullable [] arguments)
      throws Throwable {
    // The list answers toString(), and any flaw follows the rules that none breaks.
    Object target =
        rule.getDeclaringClass() == Object.class
            ? flaws
            : flawsByRule.getOrDefault(rule, flaws.getFirst());
    try {
      return rule.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNullElse(e.getCause(), e);
    }
  }
}
