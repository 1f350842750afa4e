package minos.invariant;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.random.RandomGenerator;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaws;
import org.jspecify.annotations.Nullable;

/**
 * Counts how often a flaw (a planted bug) makes a different decision than the Raft paper
 * prescribes. Each decision is a rule: a method of {@link RaftRules}. While the count is 0, the
 * servers behave correctly, so no test can detect the flaw. Not thread-safe.
 */
public final class DeviationCounter {
  /**
   * For each flaw class, the constructor of a generated {@link RulesDelegate}. It passes the rules
   * that the flaw overrides to the counting proxy, and all others directly to the flaw.
   */
  private static final ClassValue<Constructor<?>> DELEGATE_CONSTRUCTORS =
      new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> flaw) {
          return RulesDelegate.constructor(rule -> Flaws.breaks(flaw, rule));
        }
      };

  private final Flaw flaw;
  private long deviations;

  public DeviationCounter(Flaw flaw) {
    this.flaw = flaw;
  }

  /** Returns rules that behave like the flaw and count its deviations. */
  public RaftRules rules() {
    Object countingProxy =
        Proxy.newProxyInstance(
            RaftRules.class.getClassLoader(),
            new Class<?>[] {RaftRules.class},
            (proxy, rule, arguments) -> invokeAndCount(rule, arguments));
    try {
      return (RaftRules)
          DELEGATE_CONSTRUCTORS.get(flaw.getClass()).newInstance(countingProxy, flaw);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create rules that count: " + e, e);
    }
  }

  /** How often the flaw has deviated from the Raft paper. */
  public long deviations() {
    return deviations;
  }

  private @Nullable Object invokeAndCount(Method rule, @Nullable Object @Nullable [] arguments)
      throws Throwable {
    try {
      Object flawResult = rule.invoke(flaw, arguments);
      if (deviates(flawResult, rule, arguments)) {
        deviations++;
      }
      return flawResult;
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }

  /**
   * Whether the flaw's result differs from correct Raft's. A rule that takes a random generator
   * always counts as different, since a second call would draw more random numbers and change the
   * run.
   */
  private static boolean deviates(
      @Nullable Object flawResult, Method rule, @Nullable Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    return takesRandomGenerator(arguments)
        || !Objects.equals(flawResult, rule.invoke(RaftRules.OF_THE_PAPER, arguments));
  }

  private static boolean takesRandomGenerator(@Nullable Object @Nullable [] arguments) {
    return arguments != null
        && arguments.length > 0
        && arguments[arguments.length - 1] instanceof RandomGenerator;
  }
}
