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

/** Chooses the checker of a run: that of its workload, unless {@code --checks} names others. */
public final class RunChecker {
  /** The name of the setting in which a run keeps {@code --checks}; every workload has it. */
  public static final String SETTING = "checks";

  /** Stands for the comma between checks, since that separates settings. */
  private static final String AND = "+";

  private RunChecker() {}

  /**
   * The value of the setting.
   *
   * @param checks separated by commas
   */
  public static String setting(String checks) {
    return checks.replace(",", AND);
  }

  /** The value of {@code --checks} that these settings keep; empty if there is none. */
  public static String option(WorkloadSettings settings) {
    return settings.text(SETTING).orElse("").replace(AND, ",");
  }

  /** The settings without that one. */
  public static WorkloadSettings otherSettings(WorkloadSettings settings) {
    Map<String, String> others = new TreeMap<>(settings.values());
    others.remove(SETTING);
    return new WorkloadSettings(others);
  }

  /**
   * @throws IllegalArgumentException with one clear line if a check is unknown
   */
  public static Checker of(Workload workload, Workload.Options options) {
    Optional<String> asked = options.settings().text(SETTING);
    if (asked.isEmpty()) {
      Checker own = workload.checker(options);
      return own instanceof Linearizability linear ? asPromised(linear, options.settings()) : own;
    }
    List<Checker> checks =
        Stream.of(asked.get().split(Pattern.quote(AND), -1)).map(RunChecker::named).toList();
    return checks.size() == 1 ? checks.getFirst() : new All(asked.get(), checks);
  }

  /** Whether the checker of a run has a model of the user, which interprets all results itself. */
  public static boolean hasOwnModel(Checker checker) {
    Checker inner = checker instanceof StaleReads stale ? stale.linear() : checker;
    return inner instanceof Linearizability linear && !Models.isBuiltIn(linear.model());
  }

  private static Checker asPromised(Linearizability usual, WorkloadSettings settings) {
    Linearizability linear =
        settings.text(WorkloadSettings.CHANGES_PER_KEY).isPresent()
            ? usual.acceptingUnread()
            : usual;
    return switch (settings.reads()) {
      case "stale" -> new StaleReads(linear, false);
      case "sequential" -> new StaleReads(linear, true);
      default -> linear;
    };
  }

  private static Checker named(String name) {
    return AggregateChecks.named(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                ClosestMatch.unknownMessage("check", name, AggregateChecks.all().keySet())));
  }

  private record All(String name, List<Checker> checks) implements Checker {
    @Override
    public Verdict check(Columns history, Budget budget) {
      return Verdict.of(name, checks.stream().map(each -> each.check(history, budget)).toList());
    }
  }
}
