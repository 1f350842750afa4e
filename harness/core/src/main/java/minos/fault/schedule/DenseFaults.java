package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import minos.fault.FaultType;
import minos.generate.Seed;

/**
 * Draws the types of faults for one {@link DenseRound}; those that have not had a turn come first.
 */
final class DenseFaults {

  private final List<FaultType> types;
  private final List<FaultType> missing;
  private Seed seed;

  DenseFaults(List<FaultType> types, List<FaultType> missing, Seed seed) {
    this.types = new ArrayList<>(types);
    this.missing = new ArrayList<>(missing);
    this.seed = seed;
  }

  boolean has(Predicate<FaultType> wanted) {
    return types.stream().anyMatch(wanted);
  }

  boolean isMissing(Predicate<FaultType> wanted) {
    return missing.stream().anyMatch(wanted);
  }

  /**
   * Draws one; empty if none is selected. Later partitions of the round have the same type, as
   * overlapping ones must.
   */
  Optional<FaultType> draw(Predicate<FaultType> wanted) {
    List<FaultType> lots =
        (isMissing(wanted) ? missing : types)
            .stream()
                .filter(wanted)
                .flatMap(type -> Collections.nCopies(type.denseWeight(), type).stream())
                .toList();
    if (lots.isEmpty()) {
      return Optional.empty();
    }
    seed = seed.next();
    FaultType drawn = seed.pick(lots);
    missing.removeIf(type -> type.family() == drawn.family());
    if (drawn.isBetweenNodes()) {
      types.replaceAll(type -> type.isBetweenNodes() ? drawn : type);
    }
    return Optional.of(drawn);
  }
}
