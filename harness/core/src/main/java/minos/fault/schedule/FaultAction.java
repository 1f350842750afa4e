package minos.fault.schedule;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultTrigger;
import minos.generate.Generator.Invocation;

/** An action that a schedule requests from the nemesis: injecting or healing a fault. */
public sealed interface FaultAction {
  /** The operation that records the beginning of this action in the history. */
  Invocation operation();

  /** The family (fault types that are healed together) that this action injects or heals. */
  Family family();

  /**
   * Injects a fault.
   *
   * @param trigger the triggering event; empty if scheduled by time
   */
  record Inject(Fault fault, Optional<FaultTrigger> trigger) implements FaultAction {
    public Inject(Fault fault) {
      this(fault, Optional.empty());
    }

    @Override
    public Family family() {
      return fault.family();
    }

    @Override
    public Invocation operation() {
      return fault.operation();
    }
  }

  /**
   * Heals faults of one family.
   *
   * @param faultNumber the single fault to heal, counted from 1 in injection order; empty for the
   *     whole family
   */
  record Heal(Family family, OptionalLong faultNumber) implements FaultAction {
    /** Creates an action that heals all faults of a family. */
    public Heal(Family family) {
      this(family, OptionalLong.empty());
    }

    @Override
    public Invocation operation() {
      return new Invocation(
          family.healOperation(),
          /* key= */ null,
          /* value= */ null,
          faultNumber.isPresent() ? Map.of("fault", faultNumber.getAsLong()) : Map.of());
    }
  }
}
