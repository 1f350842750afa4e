package minos.fault;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.fault.Fault.Family;
import minos.fault.target.AutomaticTargetNodes;
import minos.fault.target.ExplicitTargetNodes;

/**
 * A type of fault that the store under test defines itself; see {@link minos.cluster.CustomFaults}.
 *
 * @param label the name that the store gives it
 */
public record CustomFaultType(String label) implements FaultType {
  private static final FaultDefinition DEFINITION =
      FaultDefinition.define(
              Family.CUSTOM, Capability.CUSTOM_FAULTS, "runs a command that the store defines")
          .survivable();

  private static final Pattern NAME_PATTERN = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

  /**
   * Why this name is invalid for a custom fault, as the end of a sentence; empty if it is valid. A
   * fault's label is its name plus its target, as in {@code kill-leader}, so a name that ended with
   * a target would be ambiguous.
   */
  public static Optional<String> whyInvalid(String name) {
    if (!NAME_PATTERN.matcher(name).matches()) {
      return Optional.of("is not a name of lowercase letters, digits and dashes");
    }
    Optional<String> target = targetSuffix(name);
    if (target.isPresent()) {
      return Optional.of(
          "ends with -" + target.get() + ", which names the nodes that a fault hits");
    }
    return isReserved(name)
        ? Optional.of("is the name of a fault or operation of Minos")
        : Optional.empty();
  }

  private static boolean isReserved(String name) {
    Stream<String> typeNames =
        Arrays.stream(BuiltInFaultType.values())
            .flatMap(type -> Stream.of(type.label(), type.operationName()));
    Stream<String> familyNames =
        Arrays.stream(Family.values())
            .flatMap(family -> Stream.of(family.label(), family.healOperation()));
    return Stream.of(typeNames, familyNames, NamedFaults.KEYWORDS.stream())
        .flatMap(names -> names)
        .anyMatch(name::equals);
  }

  /** Parses the label of a fault that an earlier run recorded; its store may no longer exist. */
  static Optional<Fault> fromRecordedLabel(String label) {
    String withoutRole = label.replaceFirst("@.*", "");
    return targetSuffix(withoutRole)
        .map(target -> withoutRole.substring(0, withoutRole.lastIndexOf("-" + target)))
        .filter(name -> whyInvalid(name).isEmpty())
        .flatMap(name -> new CustomFaultType(name).findByLabel(label));
  }

  /** The longest suffix of a label that names target nodes. */
  private static Optional<String> targetSuffix(String label) {
    Collection<String> targetLabels =
        Arrays.stream(AutomaticTargetNodes.values()).map(AutomaticTargetNodes::label).toList();
    for (int dash = label.indexOf('-'); dash >= 0; dash = label.indexOf('-', dash + 1)) {
      String suffix = label.substring(dash + 1);
      if (targetLabels.contains(suffix) || ExplicitTargetNodes.parse(suffix).isPresent()) {
        return Optional.of(suffix);
      }
    }
    return Optional.empty();
  }

  @Override
  public FaultDefinition definition() {
    return DEFINITION;
  }

  /** The types with these names. */
  public static List<FaultType> fromNames(Collection<String> names) {
    return names.stream().<FaultType>map(CustomFaultType::new).toList();
  }
}
