package minos.sim;

import minos.link.Fractions;

/**
 * The settings for simulated TCP retransmission.
 *
 * @param retransmitRate fraction of messages that are retransmitted; other messages overtake them
 * @param partitionRetryRate fraction of node-to-node messages that survive a partition, because TCP
 *     retries them with exponential backoff
 */
record Retransmission(double retransmitRate, double partitionRetryRate) {
  public Retransmission {
    Fractions.requireFraction("resent", retransmitRate);
    Fractions.requireFraction("retried", partitionRetryRate);
  }
}
