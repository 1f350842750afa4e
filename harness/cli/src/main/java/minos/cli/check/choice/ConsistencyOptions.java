package minos.cli.check.choice;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.linear.WitnessSearch;
import minos.check.weaker.BoundedStaleness;
import minos.check.weaker.SequentialConsistency;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.CompletionCandidates;
import minos.model.Model;
import minos.model.NilReads;
import minos.text.ClosestMatch;
import minos.time.Durations;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options {@code --consistency} and {@code --checks}, and the checkers that they ask for. */
final class ConsistencyOptions {
  @Option(
      names = "--consistency",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Consistencies.class,
      description =
          "Consistency model to check (default: linearizable; for transactions that append,"
              + " the level in jepsen.log, or strict-serializable; see: minos list).")
  private @Nullable String consistency;

  @Option(
      names = "--checks",
      paramLabel = "NAME",
      completionCandidates = CompletionCandidates.Checks.class,
      split = ",",
      description =
          "Jepsen-style aggregate checks to run instead of the default consistency model, or"
              + " besides --consistency (see: minos list).")
  private List<String> checks = List.of();

  boolean isSet() {
    return consistency != null || !checks.isEmpty();
  }

  boolean hasAggregateChecks() {
    return !checks.isEmpty();
  }

  /** Rejects invalid options before any file is read. */
  void validate() throws BadArguments {
    if (consistency != null && isBoundedStaleness() && stalenessCheckerFactory().isEmpty()) {
      throw new BadArguments(
          "--consistency %s: expected a time, such as %s2s, or a number of versions, such as %s3"
              .formatted(
                  consistency,
                  InstalledExtensions.STALENESS_PREFIX,
                  InstalledExtensions.STALENESS_PREFIX));
    }
    if (consistency != null && isTransactional() && isolation().isEmpty()) {
      throw new BadArguments(
          ClosestMatch.unknownMessage(
              "consistency model", consistency, InstalledExtensions.consistencyModels().keySet()));
    }
    for (String check : checks) {
      String name = check.split(":", -1)[0]; // the check's options follow the colon
      if (!AggregateChecks.summaries().containsKey(name)) {
        throw new BadArguments(
            ClosestMatch.unknownMessage("check", name, AggregateChecks.summaries().keySet()));
      }
      if (AggregateChecks.named(check).isEmpty()) {
        List<String> options = AggregateChecks.options(name);
        throw new BadArguments(
            "--checks %s: %s takes %s"
                .formatted(
                    check,
                    name,
                    options.isEmpty()
                        ? "no options"
                        : "the options " + String.join(", ", options) + ", each at most once"));
      }
    }
  }

  /** Whether the check needs a model of the objects. */
  boolean needsModel() {
    boolean hasOnlyAggregateChecks = consistency == null && !checks.isEmpty();
    return !isTransactional() && !hasOnlyAggregateChecks;
  }

  /**
   * True for isolation levels that depend on the real-time order across processes, and for all
   * non-transactional models. False without {@code --consistency}.
   */
  boolean needsRealTime() {
    if (consistency == null || consistency.startsWith("strong-session-")) {
      return false;
    }
    return consistency.startsWith("strong-")
        || consistency.startsWith("strict-")
        || !isTransactional();
  }

  /** Whether {@code --consistency} is taken as an isolation level, as any unknown name is. */
  private boolean isTransactional() {
    return consistency != null
        && !consistency.equals(InstalledExtensions.LINEARIZABLE)
        && !consistency.equals(InstalledExtensions.SEQUENTIAL)
        && !isBoundedStaleness();
  }

  /** Whether the bound of staleness is a time, rather than a number of versions. */
  boolean measuresDurations() {
    return consistency != null && isBoundedStaleness() && !consistency.matches(".*:[0-9]+");
  }

  private boolean isBoundedStaleness() {
    return consistency != null && consistency.startsWith(InstalledExtensions.STALENESS_PREFIX);
  }

  /** Returns a factory of bounded-staleness checkers; empty if the bound is malformed. */
  private Optional<Function<Model<?>, Checker>> stalenessCheckerFactory() {
    String bound =
        consistency == null
            ? ""
            : consistency.substring(InstalledExtensions.STALENESS_PREFIX.length());
    boolean isVersionCount = bound.matches("[0-9]{1,4}");
    if (isVersionCount) {
      return Optional.of(model -> BoundedStaleness.byVersions(model, Integer.parseInt(bound)));
    }
    try {
      Duration age = Durations.parse(bound);
      return Optional.of(model -> BoundedStaleness.byTime(model, age, bound));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Optional<Isolation> isolation() {
    return consistency == null ? Optional.empty() : Isolation.named(consistency);
  }

  /** The adjective for a valid history, such as {@code serializable}. */
  String adjectiveIfValid() {
    if (consistency != null && checks.isEmpty()) {
      return consistency;
    }
    return isSet() ? "valid" : InstalledExtensions.LINEARIZABLE;
  }

  /** Shown in reports in place of the model name, for checks without a model. */
  String label() {
    return checks.isEmpty() ? "transactions" : String.join(",", checks);
  }

  /**
   * The checker for these options, if it needs no model.
   *
   * @param initial the initial value of registers in transactions
   */
  Checker checker(@Nullable Object initial, NilReads nilReads) {
    return withAggregates(
        isolation()
            .map(level ->
                new IsolationChecker(level, initial, nilReads).trying(WitnessSearch::briefly)));
  }

  /**
   * Returns the checker for these options and a model.
   *
   * @param linearizability the linearizability checker, which is the default
   */
  Checker checker(Model<?> model, Checker linearizability) {
    if (InstalledExtensions.SEQUENTIAL.equals(consistency)) {
      return withAggregates(Optional.of(new SequentialConsistency(model)));
    }
    return withAggregates(
        isBoundedStaleness()
            ? stalenessCheckerFactory().map(factory -> factory.apply(model))
            : Optional.of(linearizability));
  }

  private Checker withAggregates(Optional<Checker> mainChecker) {
    List<Checker> all = new ArrayList<>(mainChecker.stream().toList());
    checks.forEach(check -> AggregateChecks.named(check).ifPresent(all::add));
    return all.size() == 1 ? all.getFirst() : new ComposedChecker("all", all);
  }
}
