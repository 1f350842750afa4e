package minos.workload.maelstrom;

import minos.generate.Seed;

/** Maelstrom's workload g-counter: an eventually consistent counter that only grows. */
public final class GCounterWorkload extends EventualCounterWorkload {
  private static final int BELOW = 5;

  public GCounterWorkload() {
    super("g-counter", "an eventually consistent counter that only grows (Maelstrom)");
  }

  @Override
  public long change(Seed seed) {
    return seed.child("change").below(BELOW);
  }
}
