package minos.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Verdict;
import minos.check.aggregate.AggregateChecks;
import minos.check.linear.Linearizability;
import minos.check.weaker.StaleReads;
import minos.history.Columns;
import minos.model.Models;
import minos.text.ClosestMatch;

/** Chooses the checker of a run: the workload's checker, unless {@code --checks} names others. */
public final class RunChecker {
  /** The name of the setting in which a run stores {@code --checks}; every workload accepts it. */
  public static final String CHECKS_SETTING = "checks";

  /** Replaces the comma between checks, since commas already separate settings. */
  private static final String CHECK_SEPARATOR = "+";

  private RunChecker() {}

  /**
   * Converts a value of {@code --checks} to the value of the setting.
   *
   * @param checks check names, separated by commas
   */
  public static String toSetting(String checks) {
    return checks.replace(",", CHECK_SEPARATOR);
  }

  /** The {@code --checks} value stored in these settings; empty if none. */
  public static String toOption(WorkloadSettings settings) {
    return settings.text(CHECKS_SETTING).orElse("").replace(CHECK_SEPARATOR, ",");
  }

  /** The settings without {@link #CHECKS_SETTING}. */
  public static WorkloadSettings withoutChecks(WorkloadSettings settings) {
    Map<String, String> others = new TreeMap<>(settings.values());
    others.remove(CHECKS_SETTING);
    return new WorkloadSettings(others);
  }

  /**
   * Creates the checker for a workload and its options.
   *
   * @throws IllegalArgumentException with one clear line if a check is unknown
   */
  public static Checker of(Workload workload, Workload.Options options) {
    Optional<String> requestedChecks = options.settings().text(CHECKS_SETTING);
    if (requestedChecks.isEmpty()) {
      Checker workloadChecker = workload.checker(options);
      return workloadChecker instanceof Linearizability linearizability
          ? forReadGuarantee(linearizability, options.settings())
          : workloadChecker;
    }
    List<Checker> checks =
        Stream.of(requestedChecks.get().split(Pattern.quote(CHECK_SEPARATOR), -1))
            .map(RunChecker::checkByName)
            .toList();
    return checks.size() == 1 ? checks.getFirst() : new AllChecks(requestedChecks.get(), checks);
  }

  /** Whether a checker uses a user-defined model, which interprets all results itself. */
  public static boolean hasCustomModel(Checker checker) {
    Checker inner = checker instanceof StaleReads stale ? stale.baseChecker() : checker;
    return inner instanceof Linearizability linearizability
        && !Models.isBuiltIn(linearizability.model());
  }

  private static Checker forReadGuarantee(Linearizability base, WorkloadSettings settings) {
    // A run that keeps replacing its keys has too many to read them all.
    boolean retiresKeys = settings.text(WorkloadSettings.CHANGES_PER_KEY).isPresent();
    Linearizability linearizability = retiresKeys ? base.acceptingUnread() : base;
    return switch (settings.reads()) {
      case "stale" -> new StaleReads(linearizability, /* checksSessions= */ false);
      case "sequential" -> new StaleReads(linearizability, /* checksSessions= */ true);
      default -> linearizability;
    };
  }

  private static Checker checkByName(String name) {
    return AggregateChecks.named(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                ClosestMatch.unknownMessage("check", name, AggregateChecks.summaries().keySet())));
  }

  private record AllChecks(String name, List<Checker> checks) implements Checker {
    @Override
    public Verdict check(Columns history, Budget budget) {
      return Verdict.of(name, checks.stream().map(each -> each.check(history, budget)).toList());
    }
  }
}
