package minos.cluster;

import minos.text.Labelled;

/** Ways to disturb packets between nodes without dropping all of them. */
public enum Trouble implements Labelled {
  LOSS(Capability.PACKETS_LOSS, "permille", 100, 500, "loses some packets"),
  DELAY(Capability.PACKETS_DELAY, "ms", 20, 200, "delays packets, +-20 %"),
  DUPLICATE(
      Capability.PACKETS_DUPLICATE,
      "permille",
      100,
      300,
      "duplicates some packets (without netem: opens some connections twice, with the same data)"),
  REORDER(Capability.PACKETS_NETEM, "permille", 100, 300, "reorders some packets"),
  CORRUPT(Capability.PACKETS_NETEM, "permille", 100, 300, "corrupts some packets"),
  HALF_OPEN(
      Capability.PACKETS_HALF_OPEN,
      "permille",
      500,
      1000,
      "some connections stay open, but carry no data"),
  RATE(Capability.PACKETS_RATE, "kbit/s", 256, 1000, "limits the bandwidth of links"),
  HOLD(
      Capability.HELD_DATA,
      "permille",
      20,
      200,
      "some connections hold their data until the fault ends, and deliver it then");

  private final Capability capability;
  private final String unit;
  private final long minAmount;
  private final long maxAmount;
  private final String summary;

  Trouble(Capability capability, String unit, long minAmount, long maxAmount, String summary) {
    this.capability = capability;
    this.unit = unit;
    this.minAmount = minAmount;
    this.maxAmount = maxAmount;
    this.summary = summary;
  }

  /** The capability that a world must have to inject this fault. */
  public Capability needs() {
    return capability;
  }

  /** The unit of the fault's amount, which says how strongly packets are disturbed. */
  public String unit() {
    return unit;
  }

  /** Whether only a node's incoming packets are disturbed. */
  public boolean isOneWay() {
    return this == HALF_OPEN || this == HOLD;
  }

  /** The lower bound for a random amount. */
  public long least() {
    return minAmount;
  }

  /** The upper bound for a random amount. */
  public long most() {
    return maxAmount;
  }

  public String summary() {
    return summary;
  }
}
