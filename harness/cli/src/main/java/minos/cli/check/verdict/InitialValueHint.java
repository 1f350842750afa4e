package minos.cli.check.verdict;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.check.Checker;
import minos.check.Counterexample;
import minos.check.FallbackChecker;
import minos.check.Limits;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.linear.Linearizability;
import minos.check.proof.Certificate;
import minos.check.proof.OperationFormatter;
import minos.check.proof.Reason;
import minos.history.Columns;
import minos.model.Counter;
import minos.model.Model;
import minos.model.MultiRegister;
import minos.model.OneValue;
import minos.recorded.CheckerChoice;
import minos.report.picture.Contradiction;
import minos.run.TimedCheck;

/**
 * Suggests {@code --initial} if a wrong initial value may explain a violation. Rechecks the
 * history, starting from a value that was read but never written.
 */
record InitialValueHint(Columns columns, Checker checker, Limits limits) {
  /** A micro-op is one step of a transaction: [type, register, value]. */
  private static final int MICRO_OP_LENGTH = 3;

  private static final int LISTED_REGISTERS_MAX = 10;

  private static final Duration TRIAL_TIME = Duration.ofSeconds(5);
  private static final Duration TRIAL_TIME_PER_OPERATION = Duration.ofNanos(20_000);

  /** The anomaly of reading a value that no transaction wrote. */
  private static final String GARBAGE_READ_RULE = "garbage-read";

  /**
   * A suggested initial value.
   *
   * @param makesValid whether it makes the history valid
   */
  record Hint(Reason text, boolean makesValid) {}

  /** The suggestion for a violation, if there is one. */
  Optional<Hint> suggestFor(Verdict verdict) {
    Optional<Hint> singleValueHint =
        mostFrequentInCounterexamples(verdict)
            .or(this::mostFrequentUnwrittenRead)
            .flatMap(value -> tryInitialValue(value, verdict));
    if (singleValueHint.isPresent() && singleValueHint.get().makesValid()) {
      return singleValueHint;
    }
    return perRegisterHint(verdict).or(() -> singleValueHint);
  }

  /**
   * Tries each register's first read as its initial value. Skips registers where a write completed
   * before that read.
   */
  private Optional<Hint> perRegisterHint(Verdict verdict) {
    if (!mayHaveNamedRegisters()) {
      return Optional.empty();
    }
    Map<String, Object> initialValues = new TreeMap<>();
    Set<String> seenRegisters = new HashSet<>();
    for (int event = 0; event < columns.events(); event++) {
      int operation = columns.operationAt(event);
      if (!columns.isOk(operation)) {
        continue;
      }
      // A write counts from its completion, and a read from its invocation.
      boolean isCompletion = !columns.isInvocationAt(event);
      if (isCompletion) {
        registerValuePairs(columns.argument(operation), "w")
            .forEach(write -> seenRegisters.add(String.valueOf(write.getFirst())));
      } else {
        registerValuePairs(columns.result(operation), "r")
            .forEach(read -> {
              String register = String.valueOf(read.getFirst());
              boolean isFirstAccess = seenRegisters.add(register);
              if (isFirstAccess && read.getLast() != null) {
                initialValues.put(register, read.getLast());
              }
            });
      }
    }
    return initialValues.isEmpty() || initialValues.size() > LISTED_REGISTERS_MAX
        ? Optional.empty()
        : tryInitialValue(initialValues, verdict).filter(Hint::makesValid);
  }

  /** Whether the operations may be transactions on named registers. */
  private boolean mayHaveNamedRegisters() {
    return !(checker instanceof Linearizability linear) || linear.model() instanceof MultiRegister;
  }

  /** The value that the most counterexamples report as read but never written. */
  private static Optional<Object> mostFrequentInCounterexamples(Verdict verdict) {
    return mostFrequent(
        Verdicts.counterexamples(verdict)
            .flatMap(example -> unexplainedValue(example.certificate()).stream()));
  }

  /** The most common value among reads with no matching write to their register. */
  private Optional<Object> mostFrequentUnwrittenRead() {
    if (!mayHaveNamedRegisters()) {
      return Optional.empty();
    }
    Set<Object> written = new HashSet<>();
    for (int operation = 0; operation < columns.size(); operation++) {
      registerValuePairs(columns.argument(operation), "w").forEach(written::add);
    }
    return mostFrequent(
        columns
            .operations()
            .filter(columns::isOk)
            .boxed()
            .flatMap(operation -> registerValuePairs(columns.result(operation), "r"))
            .filter(read -> read.getLast() != null && !written.contains(read))
            .map(List::getLast));
  }

  /** The [register, value] pairs of a transaction's reads ("r") or writes ("w"). */
  private Stream<List<?>> registerValuePairs(int valueId, String opType) {
    return columns.values().get(valueId) instanceof List<?> steps
        ? steps.stream()
            .filter(step -> step instanceof List<?> parts && parts.size() == MICRO_OP_LENGTH)
            .<List<?>>map(step -> (List<?>) step)
            .filter(parts -> String.valueOf(parts.getFirst()).startsWith(opType))
            .<List<?>>map(parts -> parts.subList(1, MICRO_OP_LENGTH))
        : Stream.empty();
  }

  private static Optional<Object> mostFrequent(Stream<Object> values) {
    Map<Object, Integer> counts = new LinkedHashMap<>();
    values.forEach(value -> counts.merge(value, 1, Integer::sum));
    return counts.entrySet().stream()
        .reduce((best, next) -> next.getValue() > best.getValue() ? next : best)
        .map(Map.Entry::getKey);
  }

  /** The value that was read although no write explains it, if the certificate reports one. */
  private static Optional<Object> unexplainedValue(Certificate certificate) {
    if (certificate instanceof Certificate.UnwrittenValue unwritten) {
      return Optional.ofNullable(unwritten.value());
    }
    // A counter read that is too high may have returned the initial count. The bound is 0 if no
    // addition can precede the read, and -1 if no number of additions gives its result.
    if (certificate instanceof Certificate.Miscounted miscounted
        && miscounted.isTooHigh()
        && miscounted.bound() <= 0) {
      return miscounted.read().completion().flatMap(read -> Optional.ofNullable(read.value()));
    }
    return Optional.empty();
  }

  private Optional<Hint> tryInitialValue(Object value, Verdict before) {
    Optional<Checker> trialChecker = startingWith(checker, value);
    String text =
        value instanceof Map<?, ?> byName
            ? byName.entrySet().stream().map(String::valueOf).collect(Collectors.joining(","))
            : value.toString();
    if (trialChecker.isEmpty()) {
      return Optional.empty();
    }
    boolean canBePassedAsOption =
        value.equals(CheckerChoice.parseInitial(text, mayHaveNamedRegisters()));
    if (!canBePassedAsOption) {
      return Optional.empty();
    }
    boolean isShellSafe = text.matches("[\\w.,=-]+");
    String hint =
        "If the initial value was %s, add --initial %s"
            .formatted(OperationFormatter.value(value), isShellSafe ? text : "'" + text + "'");
    Verdict trial = new TimedCheck(trialLimits()).check(columns, trialChecker.get()).verdict();
    return switch (trial.validity()) {
      case VALID ->
          Optional.of(
              new Hint(
                  Reason.of(hint, ": the history is then ", checker.name(), "."),
                  /* makesValid= */ true));
      case UNKNOWN -> Optional.of(new Hint(Reason.of(hint, "."), /* makesValid= */ false));
      case INVALID ->
          isImprovement(trial, before)
              ? Contradiction.of(trial)
                  .map(remaining ->
                      new Hint(
                          Reason.of(
                              hint, ", but this violation remains: ", remaining.sentenceWithKey()),
                          /* makesValid= */ false))
              : Optional.empty();
    };
  }

  /** The verdict is known and waits for the hint, so a trial gets only a few seconds. */
  private Limits trialLimits() {
    Duration time = TRIAL_TIME.plus(TRIAL_TIME_PER_OPERATION.multipliedBy(columns.size()));
    return time.compareTo(limits.time()) < 0 ? new Limits(time, limits.memoryBytes()) : limits;
  }

  /**
   * Whether the new initial value delays or removes some violations, and moves none earlier. If
   * there were garbage reads, the only test is that they all disappear.
   */
  private static boolean isImprovement(Verdict trial, Verdict before) {
    if (hasGarbageReads(before)) {
      return !hasGarbageReads(trial);
    }
    Map<Object, Long> violationsBefore = violationIndexes(before);
    Map<Object, Long> violationsAfter = violationIndexes(trial);
    boolean noneIsEarlierOrNew =
        violationsAfter.entrySet().stream()
            .allMatch(entry ->
                entry.getValue() >= violationsBefore.getOrDefault(entry.getKey(), Long.MAX_VALUE));
    return noneIsEarlierOrNew && !violationsAfter.equals(violationsBefore);
  }

  private static boolean hasGarbageReads(Verdict verdict) {
    return Verdicts.counterexamples(verdict)
        .anyMatch(example -> example.certificate().anomalyName().equals(GARBAGE_READ_RULE));
  }

  /** For each invalid object, the index of the non-linearizable operation. */
  private static Map<Object, Long> violationIndexes(Verdict verdict) {
    return Verdicts.counterexamples(verdict)
        .map(Counterexample::refused)
        .collect(
            Collectors.toMap(
                operation -> String.valueOf(operation.key()),
                operation -> operation.invocation().index(),
                Math::min));
  }

  /**
   * Returns the same checker with the given initial value; empty if it does not support that value.
   */
  private static Optional<Checker> startingWith(Checker checker, Object value) {
    return switch (checker) {
      case Linearizability original -> startingWith(original.model(), value).map(original::of);
      case IsolationChecker transactions -> Optional.of(transactions.withInitialValue(value));
      case FallbackChecker fallback -> {
        List<Checker> adjusted =
            fallback.checkers().stream()
                .flatMap(each -> startingWith(each, value).stream())
                .toList();
        boolean allSupportValue = adjusted.size() == fallback.checkers().size();
        yield allSupportValue
            ? Optional.of(new FallbackChecker(fallback.name(), adjusted))
            : Optional.empty();
      }
      default -> Optional.empty();
    };
  }

  private static Optional<Model<?>> startingWith(Model<?> model, Object value) {
    return switch (model) {
      case OneValue original -> Optional.of(original.startingWith(value));
      case MultiRegister registers -> Optional.of(registers.startingWith(value));
      case Counter counter when value instanceof Long count -> Optional.of(new Counter(count));
      default -> Optional.empty();
    };
  }
}
