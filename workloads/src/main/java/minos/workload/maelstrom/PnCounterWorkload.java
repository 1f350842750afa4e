package minos.workload.maelstrom;

import minos.generate.Seed;

/** Maelstrom's workload pn-counter: an eventually consistent counter that grows and shrinks. */
public final class PnCounterWorkload extends EventualCounterWorkload {
  private static final int LEAST = -5;
  private static final int CHANGES = 10;

  public PnCounterWorkload() {
    super("pn-counter", "an eventually consistent counter that grows and shrinks (Maelstrom)");
  }

  @Override
  public long change(Seed seed) {
    return (long) LEAST + seed.child("change").below(CHANGES);
  }
}
