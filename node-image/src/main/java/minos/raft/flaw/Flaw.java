package minos.raft.flaw;

import java.util.Set;
import minos.raft.RaftRules;

/**
 * A known Raft bug that can be planted in the reference store: the rules of Raft, with exactly one
 * of them broken.
 *
 * <p>In the lists of built-in flaws, such as {@code ElectionFlaws}, the arguments are the parts of
 * a {@link Card}. The comment above a flaw states the correct rule, then what goes wrong. Sections
 * (§) and figures are those of the Raft paper, unless Ongaro's dissertation is named.
 */
public abstract class Flaw implements RaftRules {
  private final Card card;

  protected Flaw(Card card) {
    this.card = card;
  }

  /** Creates a built-in flaw from the parts of its {@link Card}. */
  Flaw(
      String id,
      String title,
      String citation,
      ViolatedProperty violated,
      String howToTrigger,
      FlawVisibility... observers) {
    this(new Card(id, title, citation, violated, howToTrigger, Set.of(observers)));
  }

  public final Card card() {
    return card;
  }

  /** A flawed server does not halt when it violates Raft, so that clients see the effects. */
  @Override
  public boolean stopsOnViolation() {
    return false;
  }

  @Override
  public final String toString() {
    return card.id() + ": " + card.title();
  }

  /**
   * The description of a flaw.
   *
   * @param id short and stable, for example {@code CM01}
   * @param title one sentence: what the server does wrong
   * @param citation where this bug has been found
   * @param breaks the violated property
   * @param schedule how to trigger the violation
   * @param shows who can observe the flaw; not empty
   */
  public record Card(
      String id,
      String title,
      String citation,
      ViolatedProperty breaks,
      String schedule,
      Set<FlawVisibility> shows) {}
}
