package minos.sim;

import static minos.sim.SimSettings.RELIABLE;

/** Variations of {@link SimSettings#RELIABLE}. */
final class CalmSettings {
  private CalmSettings() {}

  static SimSettings with(Retransmission tcp) {
    return new SimSettings(
        RELIABLE.networkDelay(),
        tcp,
        RELIABLE.lossRate(),
        RELIABLE.resetRate(),
        RELIABLE.duplicationRate(),
        RELIABLE.fsyncDelay(),
        RELIABLE.powerLossRate(),
        RELIABLE.extraDelay());
  }

  static SimSettings withLossAndDuplication(double loss, double duplication) {
    return new SimSettings(
        RELIABLE.networkDelay(),
        RELIABLE.retransmission(),
        loss,
        RELIABLE.resetRate(),
        duplication,
        RELIABLE.fsyncDelay(),
        RELIABLE.powerLossRate(),
        RELIABLE.extraDelay());
  }

  static SimSettings withResets(double share) {
    return new SimSettings(
        RELIABLE.networkDelay(),
        RELIABLE.retransmission(),
        RELIABLE.lossRate(),
        share,
        RELIABLE.duplicationRate(),
        RELIABLE.fsyncDelay(),
        RELIABLE.powerLossRate(),
        RELIABLE.extraDelay());
  }

  static SimSettings withPowerLoss(double share) {
    return new SimSettings(
        RELIABLE.networkDelay(),
        RELIABLE.retransmission(),
        RELIABLE.lossRate(),
        RELIABLE.resetRate(),
        RELIABLE.duplicationRate(),
        RELIABLE.fsyncDelay(),
        share,
        RELIABLE.extraDelay());
  }
}
