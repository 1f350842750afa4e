package minos.check.anomaly;

import java.util.List;
import java.util.stream.Stream;
import minos.check.proof.Reason;

/**
 * An anomaly found in a history.
 *
 * @param transactions the transactions involved, without duplicates
 * @param offender the transaction that contradicts the others; reports highlight it
 * @param description what the transactions did, as a sentence without a final period
 */
public record FoundAnomaly(
    AnomalyType type, List<Integer> transactions, int offender, Reason description) {

  public static FoundAnomaly of(
      AnomalyType.Kind kind, Reason description, int offender, Integer... others) {
    List<Integer> all = Stream.concat(Stream.of(offender), Stream.of(others)).distinct().toList();
    return new FoundAnomaly(
        new AnomalyType(kind, Isolation.Order.NONE), all, offender, description);
  }

  public FoundAnomaly withDescription(Reason newDescription) {
    return new FoundAnomaly(type, transactions, offender, newDescription);
  }
}
