package minos.hunt;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import minos.run.PartSeeds.Part;
import minos.run.Test;

/**
 * Chooses runs by what earlier ones reached, as fuzzers are steered by coverage. A run that reached
 * something new is repeated with another random seed for one of its parts: faults, operations or
 * network, each in turn.
 *
 * <p>Every second run is a new one, so that the search does not stay with what it found first.
 */
public final class FeedbackSearch {
  private final Set<Part> parts;
  private final Set<String> reached = new HashSet<>();
  private final Deque<Variation> variations = new ArrayDeque<>();
  private boolean turnOfNewRun;

  /** A run to repeat with another seed for this part. */
  private record Variation(Test test, Part part) {}

  /**
   * @param parts the parts to vary
   */
  public FeedbackSearch(Set<Part> parts) {
    this.parts = Set.copyOf(parts);
  }

  /**
   * The parts of a test that can be varied: those that depend on a random seed, and whose seed the
   * user has not chosen.
   */
  public static Set<Part> variableParts(Test test) {
    Set<Part> parts = EnumSet.allOf(Part.class);
    if (!test.isSimulated()) {
      parts.remove(Part.NETWORK);
    }
    if (test.faults().kinds().isEmpty() || test.faults().script().isPresent()) {
      parts.remove(Part.FAULTS);
    }
    parts.removeAll(test.partSeeds().values().keySet());
    return parts;
  }

  /**
   * Returns the next run.
   *
   * @param fresh a new run, which is used unless there is one to vary; its seed is used anyway
   */
  public Test next(Test fresh) {
    turnOfNewRun = !turnOfNewRun;
    if (turnOfNewRun || variations.isEmpty()) {
      return fresh;
    }
    Variation variation = variations.removeFirst();
    Test test = variation.test();
    return test.with(test.partSeeds().with(variation.part(), fresh.seed()));
  }

  /** Records what a run reached; the next ones vary it if anything of that is new. */
  public void add(Test test, Set<String> found) {
    if (reached.addAll(found)) {
      for (Part part : Part.values()) {
        if (parts.contains(part)) {
          variations.addFirst(new Variation(test, part));
        }
      }
    }
  }
}
