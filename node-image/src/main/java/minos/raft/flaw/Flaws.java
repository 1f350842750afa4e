package minos.raft.flaw;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import minos.raft.RaftRules;

/** The list of all flaws: the known Raft bugs that can be planted in the reference store. */
public final class Flaws {
  private static final List<Flaw> BUILT_IN =
      Stream.of(
              ClientFlaws.ALL,
              CommitFlaws.ALL,
              ElectionFlaws.ALL,
              MembershipFlaws.ALL,
              ReadFlaws.ALL,
              ReplicationFlaws.ALL,
              StateMachineFlaws.ALL,
              SnapshotFlaws.ALL,
              StorageFlaws.ALL,
              TimerFlaws.ALL)
          .flatMap(List::stream)
          .toList();

  private Flaws() {}

  /** The flaws that come with Minos; the instances have no state, so servers can share them. */
  public static List<Flaw> builtIn() {
    return BUILT_IN;
  }

  /**
   * All flaws: first the built-in flaws, then any that {@code ServiceLoader} finds on the class
   * path.
   */
  public static List<Flaw> all() {
    Stream<Flaw> provided =
        ServiceLoader.load(Flaw.class).stream().map(ServiceLoader.Provider::get);
    return Stream.concat(BUILT_IN.stream(), provided.filter(flaw -> !hasBuiltInId(flaw))).toList();
  }

  private static boolean hasBuiltInId(Flaw provided) {
    return BUILT_IN.stream().anyMatch(flaw -> hasId(flaw, provided.card().id()));
  }

  /**
   * Finds a flaw by its id; searches the class path only if no built-in flaw has the id.
   *
   * @param id for example {@code RD01}
   */
  public static Optional<Flaw> byId(String id) {
    return BUILT_IN.stream()
        .filter(flaw -> hasId(flaw, id))
        .findFirst()
        .or(() -> all().stream().filter(flaw -> hasId(flaw, id)).findFirst());
  }

  /**
   * The rules of the Raft paper, with some flaws planted.
   *
   * @throws IllegalArgumentException if two of them break the same rule
   */
  public static RaftRules planted(List<Flaw> flaws) {
    if (flaws.isEmpty()) {
      return RaftRules.OF_THE_PAPER;
    }
    return flaws.size() == 1 ? flaws.getFirst() : CombinedFlaws.of(flaws);
  }

  /** Whether a flaw overrides this rule; overrides in {@link Flaw} itself do not count. */
  public static boolean breaks(Class<?> flaw, Method rule) {
    try {
      Class<?> declaringClass =
          flaw.getMethod(rule.getName(), rule.getParameterTypes()).getDeclaringClass();
      return !declaringClass.isInterface() && !declaringClass.equals(Flaw.class);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("a flaw has every rule: " + rule, e);
    }
  }

  private static boolean hasId(Flaw flaw, String id) {
    return flaw.card().id().equals(id);
  }
}
