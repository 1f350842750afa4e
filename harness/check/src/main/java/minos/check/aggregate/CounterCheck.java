package minos.check.aggregate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.proof.Reason;
import minos.model.Counter;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's {@code counter} checker, which also allows negative additions here. The counter begins
 * at 0. Each read must be between the sum of all additions acknowledged before it began and that of
 * all additions begun before it ended. Reads are not compared with each other.
 */
final class CounterCheck {
  private static final List<String> KNOWN = List.of("add", "increment", "inc", "decrement", "read");

  private final ObjectHistory part;
  private final CheckFindings tally;

  /** Sum of acknowledged additions. */
  private Sum certain = new Sum(0, 0);

  /** Sum of additions that have begun and did not fail. */
  private Sum possible = new Sum(0, 0);

  private final Map<Integer, Sum> certainAtStart = new HashMap<>();
  private int judged;

  private CounterCheck(ObjectHistory part) {
    this.part = part;
    this.tally = new CheckFindings(part);
  }

  /**
   * @param down sum of the negative additions
   * @param up sum of the positive additions
   */
  private record Sum(long down, long up) {
    Sum plus(long change) {
      return change < 0
          ? new Sum(Math.addExact(down, change), up)
          : new Sum(down, Math.addExact(up, change));
    }
  }

  static CheckFindings of(ObjectHistory part) {
    part.each("counter", KNOWN, operation -> {});
    CounterCheck bounds = new CounterCheck(part);
    for (int event : part.events()) {
      bounds.event(event >> 1, (event & 1) == 1);
    }
    if (bounds.judged == 0) {
      bounds.tally.unsure("Not checked: no read completed.");
    }
    return bounds.tally;
  }

  private void event(int operation, boolean ends) {
    Optional<Long> added = Counter.added(part.f(operation), part.argument(operation));
    if (added.isPresent()) {
      if (!ends && !part.isFailed(operation)) {
        possible = possible.plus(added.get());
      } else if (ends && part.isOk(operation)) {
        certain = certain.plus(added.get());
      }
    } else if (!ends) {
      certainAtStart.put(operation, certain);
    } else {
      Sum atStart = certainAtStart.remove(operation);
      if (atStart != null && part.isOk(operation)) {
        judge(operation, atStart);
      }
    }
  }

  private void judge(int read, Sum atStart) {
    long found = count(part, read, part.result(read));
    judged++;
    long least = Math.addExact(atStart.up(), possible.down());
    long most = Math.addExact(atStart.down(), possible.up());
    if (found < least || found > most) {
      tally.wrong(
          Reason.of("%s found %,d, but the additions by then sum up to between %,d and %,d.")
              .formatted(part.describe(read), found, least, most),
          read);
    }
  }

  static long count(ObjectHistory part, int read, @Nullable Object found) {
    if (found instanceof Long number) {
      return number;
    }
    throw part.wrong(read, "a read of a counter returns a whole number, not " + found);
  }
}
