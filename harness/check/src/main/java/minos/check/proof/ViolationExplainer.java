package minos.check.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import minos.history.Operation;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/** Explains a violation in one sentence or step by step, from its certificate (its proof). */
public final class ViolationExplainer {
  /** Above this many operations, their orders are not tried. */
  private static final int OPERATIONS_MAX = 12;

  /** The search of all orders gives up after this many pairs of placed operations and state. */
  private static final int CONFIGURATIONS_MAX = 20_000;

  private ViolationExplainer() {}

  public static Reason sentence(Certificate certificate) {
    return sentence(certificate, /* key= */ null);
  }

  /** The sentence with the key of the object, if it has one: {@code stale read on key 3: ...}. */
  public static Reason sentence(Certificate certificate, @Nullable Object key) {
    return ObjectAnomalyType.of(certificate).sentence(certificate, key);
  }

  /**
   * Explains a violation in several lines: what happened, why it is impossible, which orders were
   * tried, and whether a second check confirms it.
   *
   * @param refused the non-linearizable operation
   * @param history all operations on the object
   */
  public static List<Reason> explainInFull(
      Model<?> model, Certificate certificate, Operation refused, List<Operation> history) {
    List<Reason> lines = new ArrayList<>();
    lines.add(Reason.of("Cause: " + certificate.anomalyName() + "."));
    lines.addAll(CertificateExplainer.explain(certificate));
    lines.addAll(describeTriedOrders(model, certificate, refused));
    describeUnknownOutcomes(refused, history).ifPresent(lines::add);
    lines.add(
        Reason.of(
            new CertificateCheck(model, history)
                .findError(certificate)
                .map(error -> "An independent check could not confirm this. " + error)
                .orElse("An independent check of the history confirms this.")));
    return lines;
  }

  /** Turns a stale read into a lost write if the whole history shows that the write was lost. */
  public static Certificate refine(Certificate certificate, Supplier<List<Operation>> history) {
    return certificate instanceof Certificate.Overwritten overwritten
        ? overwritten.markedIfLost(history.get())
        : certificate;
  }

  /**
   * Finds the longest legal sequence of the certificate's operations.
   *
   * @return empty if there are too many operations to try
   */
  public static List<Step> longestLegalPrefix(
      Model<?> model, Certificate certificate, Operation refused) {
    return tryAllOrders(model, certificate, refused)
        .flatMap(outcome -> outcome.longestPrefixes().stream().findFirst())
        .orElse(List.of());
  }

  private static List<Reason> describeTriedOrders(
      Model<?> model, Certificate certificate, Operation refused) {
    List<Operation> operations = nonFailedOperations(certificate);
    Optional<ExhaustiveOrderSearch.Outcome> tried = tryAllOrders(model, certificate, refused);
    if (tried.isEmpty()) {
      return List.of();
    }
    ExhaustiveOrderSearch.Outcome outcome = tried.get();
    List<Reason> lines = new ArrayList<>();
    lines.add(
        Reason.format(
            "No legal order of these %d operations agrees with real time (%d configuration%s"
                + " tried).",
            operations.size(),
            outcome.configurationCount(),
            outcome.configurationCount() == 1 ? "" : "s"));
    for (List<Step> prefix : outcome.longestPrefixes()) {
      if (!prefix.isEmpty()) {
        boolean isFirstPrefix = lines.size() == 1; // only the heading so far
        lines.add(describePrefix(prefix, operations, isFirstPrefix));
      }
    }
    return List.copyOf(lines);
  }

  /**
   * Tries all orders; empty if there are too few or too many operations, if the search gives up, or
   * if an order is legal.
   */
  private static Optional<ExhaustiveOrderSearch.Outcome> tryAllOrders(
      Model<?> model, Certificate certificate, Operation refused) {
    List<Operation> operations = nonFailedOperations(certificate);
    if (operations.size() < 2 || operations.size() > OPERATIONS_MAX) {
      return Optional.empty();
    }
    ExhaustiveOrderSearch.Outcome outcome =
        ExhaustiveOrderSearch.run(
            model, operations, RealTimeOrder.completedAt(refused), CONFIGURATIONS_MAX);
    boolean mayHaveLegalOrder = outcome.hasLegalOrder().orElse(true);
    return mayHaveLegalOrder ? Optional.empty() : Optional.of(outcome);
  }

  private static List<Operation> nonFailedOperations(Certificate certificate) {
    return certificate.operations().stream()
        .filter(operation -> !operation.isFailed() || certificate instanceof Certificate.NoOrder)
        .sorted(Comparator.comparingLong(RealTimeOrder::invokedAt))
        .toList();
  }

  private static Reason describePrefix(
      List<Step> prefix, List<Operation> operations, boolean isFirst) {
    List<Operation> placed = prefix.stream().map(Step::operation).toList();
    List<Operation> unplaced =
        operations.stream().filter(op -> !op.isUnknown() && !placed.contains(op)).toList();
    List<Reason> steps =
        prefix.stream()
            .map(step ->
                Reason.of(
                    OperationFormatter.phrase(step.operation()),
                    " -> ",
                    OperationFormatter.truncate(step.state())))
            .toList();
    Reason deadEnd =
        unplaced.size() == 1
            ? Reason.of("this is not possible: ", OperationFormatter.phrase(unplaced.getFirst()))
            : Reason.of("no other operation is possible");
    return Reason.format(
        "%s: %s. Then %s.",
        isFirst ? "A longest legal order" : "Another one", Reason.join("; ", steps), deadEnd);
  }

  private static Optional<Reason> describeUnknownOutcomes(
      Operation refused, List<Operation> history) {
    List<Operation> unknown =
        history.stream()
            .filter(Operation::isUnknown)
            .filter(operation ->
                RealTimeOrder.invokedAt(operation) < RealTimeOrder.completedAt(refused))
            .toList();
    if (unknown.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        unknown.size() == 1
            ? Reason.format(
                "One operation of unknown outcome may have happened at any time, but cannot"
                    + " explain this: %s.",
                OperationFormatter.formatList(unknown))
            : Reason.format(
                "%d operations of unknown outcome may have happened at any time, but cannot"
                    + " explain this: %s.",
                unknown.size(), OperationFormatter.formatList(unknown)));
  }
}
