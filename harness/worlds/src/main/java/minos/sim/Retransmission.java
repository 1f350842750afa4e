package minos.sim;

import minos.link.DelayDistribution;
import minos.link.Fractions;

/**
 * How TCP retransmits lost packets, so that their messages arrive late.
 *
 * @param retransmitRate fraction of messages whose first packet is lost; other messages overtake
 *     them meanwhile
 * @param retransmitDelay additional delay of a retransmitted message; Linux waits at least 200 ms
 * @param partitionRetryRate fraction of the messages between nodes that a partition delays instead
 *     of dropping them: TCP retransmits them, after a pause that doubles each time, until they
 *     arrive
 */
record Retransmission(
    double retransmitRate, DelayDistribution retransmitDelay, double partitionRetryRate) {
  public Retransmission {
    Fractions.require("resent", retransmitRate);
    Fractions.require("retried", partitionRetryRate);
  }
}
