package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.generate.Seed;

/**
 * Draws the fault types for one round of {@code --fault-schedule dense} (a {@link DenseRound}).
 * Untested types are drawn first. Drawing a type counts as testing its whole family (the types that
 * are healed together).
 */
final class DenseFaults {
  static final Predicate<FaultType> ISOLATION = hasDenseUse(DenseUse.CUTS_OFF_NODES);
  static final Predicate<FaultType> PARTITION = FaultType::isNodePartition;
  static final Predicate<FaultType> KILL = ISOLATION.and(it -> it.family() == Fault.Family.KILL);
  static final Predicate<FaultType> PAUSE = it -> it.family() == Fault.Family.PAUSE;
  static final Predicate<FaultType> DELAY = BuiltInFaultType.PACKETS_DELAY::equals;
  static final Predicate<FaultType> DAMAGE = hasDenseUse(DenseUse.DAMAGE);
  static final Predicate<FaultType> AT_CALL = hasDenseUse(DenseUse.AT_CALL);

  private final List<FaultType> types;
  private final List<FaultType> untested;
  private final List<FaultType> preferredUntilDrawn = new ArrayList<>();
  private Seed seed;

  DenseFaults(List<FaultType> types, List<FaultType> untested, Seed seed) {
    this.types = new ArrayList<>(types);
    this.untested = new ArrayList<>(untested);
    this.seed = seed;
  }

  static Predicate<FaultType> hasDenseUse(DenseUse use) {
    return type -> type.denseUse() == use;
  }

  boolean hasTypeMatching(Predicate<FaultType> filter) {
    return types.stream().anyMatch(filter);
  }

  boolean hasUntested(Predicate<FaultType> filter) {
    return untested.stream().anyMatch(filter);
  }

  /**
   * Draws a matching type, if any. The first partition type drawn is used for the whole round,
   * since overlapping partitions cannot mix types.
   */
  Optional<FaultType> draw(Predicate<FaultType> filter) {
    List<FaultType> weighted =
        candidates(filter).stream()
            .flatMap(type -> Collections.nCopies(type.weightInDenseSchedule(), type).stream())
            .toList();
    if (weighted.isEmpty()) {
      return Optional.empty();
    }
    seed = seed.next();
    FaultType drawn = seed.pick(weighted);
    untested.removeIf(type -> type.family() == drawn.family());
    preferredUntilDrawn.remove(drawn);
    if (drawn.isNodePartition()) {
      pinPartitionType(drawn);
    }
    return Optional.of(drawn);
  }

  private List<FaultType> candidates(Predicate<FaultType> filter) {
    List<FaultType> pool = hasUntested(filter) ? untested : types;
    List<FaultType> matching = pool.stream().filter(filter).toList();
    List<FaultType> preferred = matching.stream().filter(preferredUntilDrawn::contains).toList();
    return preferred.isEmpty() ? matching : preferred;
  }

  /** Prefers each type that the suite has not yet tested, until it has been drawn. */
  void preferUntilDrawn(List<FaultType> typesMissedBySuite) {
    preferredUntilDrawn.addAll(typesMissedBySuite);
  }

  /**
   * Avoids faults that the store detects only by timeout: removes pauses, and uses only partitions
   * that reset connections. Does nothing while a pause or partition is untested.
   */
  void avoidSilentOutages() {
    if (types.contains(BuiltInFaultType.PARTITION_REJECT) && !hasUntested(PAUSE.or(PARTITION))) {
      types.removeIf(PAUSE);
      pinPartitionType(BuiltInFaultType.PARTITION_REJECT);
    }
  }

  private void pinPartitionType(FaultType partition) {
    types.replaceAll(type -> type.isNodePartition() ? partition : type);
  }
}
