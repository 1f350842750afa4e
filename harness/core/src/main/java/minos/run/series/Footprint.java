package minos.run.series;

import minos.cluster.SystemUnderTest;
import minos.run.Test;

/**
 * What decides how many runs fit on the machine at a time.
 *
 * @param canShare whether several clusters of the store can exist at once; fixed ports prevent that
 */
public record Footprint(String store, boolean isSimulated, boolean canShare) {
  public static final Footprint SIMULATED = new Footprint("", true, true);

  public static Footprint of(Test test, SystemUnderTest system) {
    return new Footprint(
        system.storeName(), test.isSimulated(), system.runsSideBySide(test.deployment().world()));
  }

  /**
   * For commands that have no option for the number of runs at a time. Real servers may have a
   * fixed port or folder that their description does not tell, and two clusters would then
   * contradict each other.
   */
  public static Footprint oneRealRunAtATime(Test test) {
    return new Footprint("", test.isSimulated(), /* canShare= */ false);
  }
}
