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
 * Checks Jepsen's workload {@code causal}. One client after another reads a register that begins
 * with 0, and writes 1, 2 and so on. Each operation has the {@code position} of the store after it,
 * and as its {@code link} the position that it asked to follow.
 */
public final class CausalRegisterCheck {
  public static final String POSITION = "position";
  public static final String LINK = "link";

  private static final String READ_INIT = "read-init";

  private final ObjectHistory part;
  private final CheckFindings findings;

  /**
   * The values that the register may hold: the last certain one, and later writes that timed out.
   */
  private final Set<Object> possible = new LinkedHashSet<>(List.of(0L));

  private int previous = -1;

  private CausalRegisterCheck(ObjectHistory part) {
    this.part = part;
    this.findings = new CheckFindings(part);
  }

  public static CheckFindings of(ObjectHistory part) {
    CausalRegisterCheck check = new CausalRegisterCheck(part);
    part.each("causal", List.of(READ_INIT, "read", "write"), check::add);
    return check.findings;
  }

  private void add(int operation) {
    if (previous >= 0 && part.completed(previous) > part.invoked(operation)) {
      throw part.wrong(
          operation,
          "causal needs one operation at a time on each key; for others use --consistency"
              + " sequential");
    }
    boolean writes = part.f(operation).equals("write");
    if (!part.isOk(operation)) {
      if (writes && part.isUnknown(operation)) {
        possible.add(part.element(operation));
      }
      return;
    }
    checkLink(operation);
    Object value = writes ? part.element(operation) : part.result(operation);
    boolean saysNothing = value == null && part.f(operation).equals("read");
    if (writes) {
      possible.clear();
      possible.add(part.element(operation));
    } else if (saysNothing && !possible.contains(0L)) {
      findings.note(
          Reason.of("%s found nil after a write; Jepsen takes that for a read without a result.")
              .formatted(part.describe(operation)));
    } else if (!saysNothing && !possible.contains(value)) {
      findings.wrong(
          Reason.of("%s found %s, but the register held %s.")
              .formatted(
                  part.describe(operation),
                  value == null ? "nil" : value,
                  possible.stream().map(String::valueOf).collect(Collectors.joining(" or "))),
          operation,
          previous < 0 ? operation : previous);
    }
    previous = operation;
  }

  private void checkLink(int operation) {
    Object link = part.field(operation, LINK);
    Object position = previous < 0 ? null : part.field(previous, POSITION);
    if (!"init".equals(link) && !Objects.equals(link, position)) {
      findings.wrong(
          Reason.of("%s follows position %s, but the last one seen is %s.")
              .formatted(part.describe(operation), link, position),
          operation,
          previous < 0 ? operation : previous);
    }
  }
}
