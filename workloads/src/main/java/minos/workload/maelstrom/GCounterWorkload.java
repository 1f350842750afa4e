package minos.workload.maelstrom;

/** Maelstrom's workload g-counter: an eventually consistent counter that only grows. */
public final class GCounterWorkload extends ConvergenceWorkload {

  public GCounterWorkload() {
    super(
        "g-counter",
        "an eventually consistent counter that only grows (Maelstrom)",
        "eventual-counter",
        additions(0, 5));
  }
}
