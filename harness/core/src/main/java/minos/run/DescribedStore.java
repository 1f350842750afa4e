package minos.run;

import java.util.List;
import minos.fault.Fault;
import minos.untested.NotTested;

/**
 * A system with a user's store description, from which Minos knows what a run should have tested.
 */
public interface DescribedStore {
  /**
   * Whether the description has keys that only serve faults of this family, such as {@code files}.
   */
  boolean describes(Fault.Family family);

  /** The ballast that a test asks for, as far as the description allows it. */
  BallastLimits ballast(Test test);

  /** The parts of the description that a test does not use. */
  List<NotTested> leftOutBy(Test test);
}
