package minos.check.weaker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Counterexample;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.calls.CallsByObject;
import minos.check.calls.CountedMismatches;
import minos.check.linear.Linearizability;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.check.proof.ViolationExplainer;
import minos.history.Columns;
import minos.model.Call;
import minos.model.DerivedModel;
import minos.model.Model;

/**
 * Checks linearizability with reads that may be stale, up to a time or version bound. A time bound
 * backdates the invocations of reads (delta-atomicity; Golab, Li and Shah, PODC 2011). A version
 * bound lets a read return any of the last few states. Both checks are exact, and updates must be
 * linearizable.
 *
 * @param reasonPrefix the message prefix that states the allowed staleness
 * @param maxAge the time bound; empty for a version bound
 */
public record BoundedStaleness(
    String name,
    String reasonPrefix,
    Linearizability baseChecker,
    Optional<Duration> maxAge,
    Model<?> model)
    implements Checker {
  public BoundedStaleness {
    baseChecker = baseChecker.named(name);
  }

  /**
   * Creates a checker that bounds staleness by time.
   *
   * @param label the formatted age: {@code 2s}
   */
  public static BoundedStaleness byTime(Model<?> model, Duration maxAge, String label) {
    return new BoundedStaleness(
        "bounded-staleness:" + label,
        "Even if reads may be " + label + " old: ",
        Linearizability.ofRecorded(model),
        Optional.of(maxAge),
        model);
  }

  /**
   * Creates a checker that bounds staleness by versions.
   *
   * @param versions how many changes a read may be behind
   */
  public static BoundedStaleness byVersions(Model<?> model, int versions) {
    return new BoundedStaleness(
        "bounded-staleness:" + versions,
        "Even if reads may be %d %s old: "
            .formatted(versions, versions == 1 ? "version" : "versions"),
        Linearizability.ofRecorded(new StaleReadModel<>(model, versions)),
        Optional.empty(),
        model);
  }

  @Override
  public Verdict check(Columns history, Budget budget) {
    if (maxAge.isEmpty()) {
      return withReasonPrefix(
          name,
          reasonPrefix,
          Verdicts.unknownIfModelFailed(model, baseChecker.check(history, budget)));
    }
    // Numbers of events would pass for nanoseconds, and make every read young enough.
    boolean allowsEveryAge =
        history.events() > 0
            && history.time(history.events() - 1) - history.time(0) < maxAge.get().toNanos();
    if (allowsEveryAge && history.lacksTimes()) {
      return Verdict.unknown(
          name,
          "Not checked: the history has no times. Record them, or give a number of versions.");
    }
    try {
      Columns backdated =
          history.withEarlierBegins(
              op -> isCompletedRead(model, history, op), maxAge.get().toNanos());
      return withReasonPrefix(name, reasonPrefix, baseChecker.check(backdated, budget));
    } catch (IllegalArgumentException e) {
      return Verdict.unknown(name, "Not checked: %s.".formatted(e.getMessage()));
    }
  }

  /** A cas that was refused because the value differed is a read, too, and may be as stale. */
  static boolean isCompletedRead(Model<?> model, Columns history, int op) {
    return history.isOk(op)
        ? model.onlyReads(CallsByObject.toModelCall(model, history, op))
        : CountedMismatches.POSSIBLE.includes(history, op);
  }

  /**
   * Prefixes all reasons of a verdict, recursively. Composite verdicts get {@code name} as their
   * checker.
   */
  static Verdict withReasonPrefix(String name, String reasonPrefix, Verdict verdict) {
    if (!verdict.parts().isEmpty()) {
      return Verdict.of(
          name,
          verdict.parts().stream()
              .map(part -> withReasonPrefix(name, reasonPrefix, part))
              .toList());
    }
    return new Verdict(
        verdict.validity(),
        verdict.checker(),
        Reasons.map(verdict.reasons(), reason -> Reason.of(reasonPrefix, reason)),
        /* parts= */ List.of(),
        verdict.counterexample().map(example -> withReasonPrefix(reasonPrefix, example)));
  }

  private static Counterexample withReasonPrefix(String reasonPrefix, Counterexample example) {
    return new Counterexample(
        example.refused(),
        example.possible(),
        new Certificate.InProse(
            example.certificate().anomalyName(),
            example.certificate().operations(),
            Reason.of(reasonPrefix, ViolationExplainer.sentence(example.certificate())),
            /* isTitled= */ false));
  }

  /**
   * A model whose reads may return a state that is a few changes old (k-atomicity, Aiyer and others
   * 2005). Its state lists the base model's states that a read may return. The last of them is the
   * current one, to which changes apply.
   *
   * @param maxChangesBehind how many changes a read may be behind
   */
  private record StaleReadModel<S>(Model<S> baseModel, int maxChangesBehind)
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
}
