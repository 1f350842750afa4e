package minos.workload;

import java.util.List;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.model.CasRegister;

/**
 * Clients read a few registers, and change them mostly by compare-and-set.
 *
 * <p>Each compare-and-set expects the value of the one before. So a change breaks the chain if it
 * is lost, applied twice, or applied after it was reported as failed. One change in eight is a
 * plain write: it starts a new chain after a compare-and-set of unknown outcome.
 */
public final class CasRegisterWorkload extends ObjectWorkload {
  /** One in this many changes is a plain write. */
  private static final int WRITES_ONE_IN = 8;

  public CasRegisterWorkload() {
    super(
        "cas-register",
        "reads and compare-and-sets of a few registers, each based on the last value",
        new CasRegister());
  }

  @Override
  public Invocation read(long key) {
    return new Invocation("read", key, null);
  }

  @Override
  public Invocation change(long key, long fresh, long latest, Seed seed) {
    return latest == 0 || seed.child("write").below(WRITES_ONE_IN) == 0
        ? new Invocation("write", key, fresh)
        : new Invocation("cas", key, List.of(latest, fresh));
  }
}
