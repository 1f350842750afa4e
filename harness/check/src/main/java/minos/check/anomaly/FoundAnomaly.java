package minos.check.anomaly;

import java.util.List;
import java.util.stream.Stream;
import minos.check.proof.Reason;

/**
 * An anomaly found in a history.
 *
 * @param transactions the transactions involved, without duplicates
 * @param offender the transaction that fits no order with the others; reports mark it
 * @param description what the transactions did, as a sentence without a full stop
 */
public record FoundAnomaly(
    AnomalyType anomaly, List<Integer> transactions, int offender, Reason description) {

  public static FoundAnomaly of(
      AnomalyType.Kind kind, Reason description, int offender, Integer... others) {
    List<Integer> all = Stream.concat(Stream.of(offender), Stream.of(others)).distinct().toList();
    return new FoundAnomaly(
        new AnomalyType(kind, Isolation.Order.NONE), all, offender, description);
  }

  public FoundAnomaly withDescription(Reason other) {
    return new FoundAnomaly(anomaly, transactions, offender, other);
  }
}
