package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultType;
import minos.generate.Seed;

/**
 * Draws the types of faults for one {@link DenseRound}; those that have not had a turn come first.
 */
final class DenseFaults {
  /** What a round does with a type of fault. */
  enum Use {
    /** Takes nodes away from the others for a while. */
    SEPARATE,
    /** Damages a file of a node, and restarts it. */
    DAMAGE,
    /** Lasts for a whole round, whose other faults it makes harder to bear. */
    BACKGROUND,
    /** Needs a healthy cluster, and gets a round of its own. */
    ALONE;

    static Use of(FaultType type) {
      return switch (type.family()) {
        case PARTITION -> type.isBetweenNodes() ? SEPARATE : ALONE;
        case KILL -> type == BuiltInFaultType.KILL_FOR_GOOD ? ALONE : SEPARATE;
        case PAUSE -> SEPARATE;
        case PACKETS, CLOCK -> BACKGROUND;
        case RESOURCES -> type == BuiltInFaultType.CPU_THROTTLE ? BACKGROUND : ALONE;
        case DISK -> type.losesData() ? DAMAGE : ALONE;
        case CRASH, WIPE, MEMBERS, UPGRADE, CUSTOM -> ALONE;
      };
    }
  }

  /** The others count once. */
  private static final Map<FaultType, Integer> WEIGHTS =
      Map.of(
          BuiltInFaultType.PARTITION,
          2,
          BuiltInFaultType.KILL,
          3,
          BuiltInFaultType.PACKETS_DELAY,
          4,
          BuiltInFaultType.DISK_FLIP_LOG,
          4);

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
                .flatMap(type -> Collections.nCopies(WEIGHTS.getOrDefault(type, 1), type).stream())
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
