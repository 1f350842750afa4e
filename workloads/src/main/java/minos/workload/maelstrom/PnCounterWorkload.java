package minos.workload.maelstrom;

import minos.generate.Seed;

/** Maelstrom's workload pn-counter: an eventually consistent counter that grows and shrinks. */
public final class PnCounterWorkload implements EventualCounterWorkload {
  private static final int LEAST = -5;
  private static final int CHANGES = 10;

  @Override
  public String name() {
    return "pn-counter";
  }

  @Override
  public String summary() {
    return "an eventually consistent counter that grows and shrinks (Maelstrom)";
  }

  @Override
  public long change(Seed seed) {
    return (long) LEAST + seed.child("change").below(CHANGES);
  }
}
