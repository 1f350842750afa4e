package minos.check.aggregate;

import java.util.List;
import java.util.Optional;
import minos.check.proof.Reason;
import minos.model.Counter;

/**
 * Checks that every node has the sum of all additions in the end. The counter begins at 0, and
 * additions may be negative. A read may be stale, but must be between the sum of all negative and
 * that of all positive additions begun by then. In the end, as the {@link FinalReads} find it, each
 * node has the sum of all acknowledged additions and of any of those of unknown outcome.
 */
final class EventualCounterCheck {
  private static final List<String> KNOWN = List.of("add", "read", FinalReads.READ_ALL);

  private final ObjectHistory part;
  private final CheckFindings tally;
  private long certain;
  private long most;
  private long least;

  /** The additions of unknown outcome. */
  private final SubsetSums doubtful = new SubsetSums();

  private EventualCounterCheck(ObjectHistory part) {
    this.part = part;
    this.tally = new CheckFindings(part);
  }

  static CheckFindings of(ObjectHistory part) {
    EventualCounterCheck counter = new EventualCounterCheck(part);
    part.each("eventual-counter", KNOWN, counter::addInTheEnd);

    for (int event : part.events()) {
      int operation = event >> 1;
      boolean ends = (event & 1) == 1;
      if (part.f(operation).equals("add")) {
        counter.begin(operation, ends);
      } else if (ends && part.isOk(operation)) {
        counter.withinBounds(operation);
      }
    }
    counter.inTheEnd(FinalReads.of(part));
    return counter.tally;
  }

  private long added(int operation) {
    return Counter.added(part.f(operation), part.argument(operation)).orElseThrow();
  }

  private void addInTheEnd(int operation) {
    if (!part.f(operation).equals("add") || part.isFailed(operation)) {
      return;
    }
    long change = added(operation);
    if (part.isOk(operation)) {
      certain = Math.addExact(certain, change);
    } else {
      doubtful.add(change);
    }
  }

  private void begin(int add, boolean ends) {
    if (!ends && !part.isFailed(add)) {
      most = Math.addExact(most, Math.max(0, added(add)));
      least = Math.addExact(least, Math.min(0, added(add)));
    }
  }

  private void withinBounds(int read) {
    if (part.f(read).equals(FinalReads.READ_ALL)) {
      return;
    }
    long found = CounterCheck.count(part, read, part.result(read));
    if (found < least || found > most) {
      tally.wrong(
          Reason.of("%s found %,d, but the additions begun by then sum up to between %,d and %,d.")
              .formatted(part.describe(read), found, least, most),
          read);
    }
  }

  private void inTheEnd(List<FinalReads.Held> last) {
    if (last.isEmpty()) {
      tally.unsure("Not checked: no final read of all nodes completed.");
      return;
    }
    for (FinalReads.Held held : last) {
      long found = CounterCheck.count(part, held.read(), held.value());
      Optional<Boolean> isPossible = doubtful.contains(Math.subtractExact(found, certain));
      if (isPossible.isEmpty()) {
        tally.unsure("Not checked: too many large additions have an unknown outcome.");
      } else if (!isPossible.get()) {
        tally.wrong(
            Reason.of("%s has %,d in the end, but the acknowledged additions sum up to %,d%s.")
                .formatted(held.node(), found, certain, inDoubt()),
            held.read());
      }
    }
  }

  private String inDoubt() {
    return doubtful.least() == doubtful.most()
        ? ""
        : ", and with those of unknown outcome to between %,d and %,d"
            .formatted(certain + doubtful.least(), certain + doubtful.most());
  }
}
