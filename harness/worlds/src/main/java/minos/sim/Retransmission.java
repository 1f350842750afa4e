package minos.sim;

import minos.link.DelayDistribution;
import minos.link.Fractions;

/**
 * How TCP repeats lost packets, so that their messages arrive late.
 *
 * @param resent fraction of messages whose first packet is lost; other messages overtake them
 *     meanwhile
 * @param resend additional delay of those; Linux waits at least 200 ms
 * @param retried fraction of the messages between nodes that a partition delays instead of dropping
 *     them: TCP repeats them, after a pause that doubles each time, until they arrive
 */
record Retransmission(double resent, DelayDistribution resend, double retried) {
  public Retransmission {
    Fractions.require("resent", resent);
    Fractions.require("retried", retried);
  }
}
