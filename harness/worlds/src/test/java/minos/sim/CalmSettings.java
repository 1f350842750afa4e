package minos.sim;

import static minos.sim.SimSettings.CALM;

/** Variations of {@link SimSettings#CALM}. */
final class CalmSettings {
  private CalmSettings() {}

  static SimSettings with(Retransmission tcp) {
    return new SimSettings(
        CALM.network(),
        tcp,
        CALM.loss(),
        CALM.resets(),
        CALM.duplication(),
        CALM.force(),
        CALM.powerLoss(),
        CALM.bias());
  }

  static SimSettings withLossAndDuplication(double loss, double duplication) {
    return new SimSettings(
        CALM.network(),
        CALM.tcp(),
        loss,
        CALM.resets(),
        duplication,
        CALM.force(),
        CALM.powerLoss(),
        CALM.bias());
  }

  static SimSettings withResets(double share) {
    return new SimSettings(
        CALM.network(),
        CALM.tcp(),
        CALM.loss(),
        share,
        CALM.duplication(),
        CALM.force(),
        CALM.powerLoss(),
        CALM.bias());
  }

  static SimSettings withPowerLoss(double share) {
    return new SimSettings(
        CALM.network(),
        CALM.tcp(),
        CALM.loss(),
        CALM.resets(),
        CALM.duplication(),
        CALM.force(),
        share,
        CALM.bias());
  }
}
