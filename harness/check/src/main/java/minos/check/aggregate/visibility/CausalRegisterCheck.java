package minos.check.aggregate.visibility;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.aggregate.CheckFindings;
import minos.check.aggregate.ObjectHistory;
import minos.check.proof.Reason;

/**
 * Checks Jepsen's workload {@code causal}. Clients take turns reading a register, initially 0, and
 * writing 1, 2 and so on. Each operation returns a {@code position}, the store's logical time after
 * it. The next operation names the position that it follows as its {@code link}, and the two must
 * be equal.
 */
public final class CausalRegisterCheck {
  public static final String POSITION = "position";
  public static final String LINK = "link";

  private static final String READ_INIT = "read-init";

  private static final long INITIAL_VALUE = 0;
  private static final int NONE = -1;

  private final ObjectHistory history;
  private final CheckFindings findings;

  /**
   * The register's possible values: the last acknowledged value, and later writes that timed out.
   */
  private final Set<Object> possibleValues = new LinkedHashSet<>(List.of(INITIAL_VALUE));

  /** The last successful operation. */
  private int previousOp = NONE;

  private CausalRegisterCheck(ObjectHistory history) {
    this.history = history;
    this.findings = new CheckFindings(history);
  }

  public static CheckFindings run(ObjectHistory history) {
    CausalRegisterCheck check = new CausalRegisterCheck(history);
    history.validateEach("causal", List.of(READ_INIT, "read", "write"), check::checkOperation);
    return check.findings;
  }

  private void checkOperation(int operation) {
    if (previousOp != NONE && history.completedAt(previousOp) > history.invokedAt(operation)) {
      throw history.badInput(
          operation,
          "causal needs one operation at a time on each key; for others use --consistency"
              + " sequential");
    }
    boolean isWrite = history.f(operation).equals("write");
    if (!history.isOk(operation)) {
      if (isWrite && history.isUnknown(operation)) {
        possibleValues.add(history.nonNullArgument(operation));
      }
      return;
    }
    checkLink(operation);
    Object value = isWrite ? history.nonNullArgument(operation) : history.result(operation);
    boolean isNilRead = value == null && history.f(operation).equals("read");
    if (isWrite) {
      possibleValues.clear();
      possibleValues.add(history.nonNullArgument(operation));
    } else if (isNilRead && !possibleValues.contains(INITIAL_VALUE)) {
      findings.addNote(
          Reason.format(
              "%s found nil after a write; Jepsen takes that for a read without a result.",
              history.describe(operation)));
    } else if (!isNilRead && !possibleValues.contains(value)) {
      findings.addViolation(
          Reason.format(
              "%s found %s, but the register held %s.",
              history.describe(operation),
              value == null ? "nil" : value,
              possibleValues.stream().map(String::valueOf).collect(Collectors.joining(" or "))),
          operation,
          previousOp == NONE ? operation : previousOp);
    }
    previousOp = operation;
  }

  private void checkLink(int operation) {
    Object link = history.extraField(operation, LINK);
    Object position = previousOp == NONE ? null : history.extraField(previousOp, POSITION);
    boolean startsChain = "init".equals(link);
    if (!startsChain && !Objects.equals(link, position)) {
      findings.addViolation(
          Reason.format(
              "%s follows position %s, but the last one seen is %s.",
              history.describe(operation), link, position),
          operation,
          previousOp == NONE ? operation : previousOp);
    }
  }
}
