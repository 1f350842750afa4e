package minos.sim;

import static minos.sim.SimSettings.RELIABLE;

/** Variations of {@link SimSettings#RELIABLE}. */
final class CalmSettings {
  private CalmSettings() {}

  static SimSettings with(Retransmission tcp) {
    return new SimSettings(
        RELIABLE.network(),
        tcp,
        RELIABLE.loss(),
        RELIABLE.resets(),
        RELIABLE.duplication(),
        RELIABLE.fsyncDelay(),
        RELIABLE.powerLoss(),
        RELIABLE.extraDelay());
  }

  static SimSettings withLossAndDuplication(double loss, double duplication) {
    return new SimSettings(
        RELIABLE.network(),
        RELIABLE.tcp(),
        loss,
        RELIABLE.resets(),
        duplication,
        RELIABLE.fsyncDelay(),
        RELIABLE.powerLoss(),
        RELIABLE.extraDelay());
  }

  static SimSettings withResets(double share) {
    return new SimSettings(
        RELIABLE.network(),
        RELIABLE.tcp(),
        RELIABLE.loss(),
        share,
        RELIABLE.duplication(),
        RELIABLE.fsyncDelay(),
        RELIABLE.powerLoss(),
        RELIABLE.extraDelay());
  }

  static SimSettings withPowerLoss(double share) {
    return new SimSettings(
        RELIABLE.network(),
        RELIABLE.tcp(),
        RELIABLE.loss(),
        RELIABLE.resets(),
        RELIABLE.duplication(),
        RELIABLE.fsyncDelay(),
        share,
        RELIABLE.extraDelay());
  }
}
