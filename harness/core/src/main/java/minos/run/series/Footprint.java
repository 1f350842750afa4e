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
}
