package minos.workload.maelstrom;

/** Maelstrom's workload pn-counter: an eventually consistent counter that grows and shrinks. */
public final class PnCounterWorkload extends ConvergenceWorkload {

  public PnCounterWorkload() {
    super(
        "pn-counter",
        "an eventually consistent counter that grows and shrinks (Maelstrom)",
        "eventual-counter",
        additions(-5, 5));
  }
}
