package minos.check.proof;

import static minos.check.proof.CertificateCheck.unless;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.history.Operation;
import minos.model.Counter;
import minos.model.Model;

/** Checks certificates about counters that only increase, or only decrease. */
record CounterCertificateCheck(Model<?> model, List<Operation> history) {

  Optional<String> check(Certificate.Miscounted it) {
    if (!(model instanceof Counter counter) || (hasSign(1) && hasSign(-1))) {
      return Optional.of("The counter both increases and decreases.");
    }
    OptionalLong count = count(it.read());
    OptionalLong base =
        it.since().isPresent() ? count(it.since().get()) : OptionalLong.of(counter.initialCount());
    if (count.isEmpty() || base.isEmpty()) {
      return Optional.of("The read found no count.");
    }
    if (it.since().isPresent() && !it.isTooMany() && !precedes(it.since().get(), it.read())) {
      return Optional.of("The reads may have happened the other way round.");
    }
    long sign = hasSign(-1) ? -1 : 1;
    long found = sign * Math.subtractExact(count.getAsLong(), base.getAsLong());
    return it.isTooMany()
        ? unless(
            found > sign * sum(possible(it))
                || (it.since().isEmpty() && found < 0)
                || isNoMultiple(found),
            "The additions may explain the count.")
        : unless(found < sign * sum(certain(it)), "The additions may explain the count.");
  }

  private Stream<Operation> certain(Certificate.Miscounted it) {
    return additions()
        .filter(add -> precedes(add, it.read()))
        .filter(add -> it.since().map(since -> precedes(since, add)).orElse(true));
  }

  private Stream<Operation> possible(Certificate.Miscounted it) {
    return additions()
        .filter(add -> RealTimeOrder.began(add) < RealTimeOrder.ended(it.read()))
        .filter(add -> it.since().map(since -> !precedes(add, since)).orElse(true));
  }

  /** Whether all additions add the same number and the difference is no multiple of it. */
  private boolean isNoMultiple(long difference) {
    List<Long> units = additions().map(CounterCertificateCheck::added).distinct().toList();
    return units.size() == 1 && units.getFirst() != 0 && difference % units.getFirst() != 0;
  }

  private boolean hasSign(int sign) {
    return additions().anyMatch(add -> Long.signum(added(add)) == sign);
  }

  private Stream<Operation> additions() {
    return history.stream()
        .filter(operation -> !operation.isFailed() && !operation.f().equals("read"));
  }

  private static long sum(Stream<Operation> additions) {
    return additions.mapToLong(CounterCertificateCheck::added).reduce(0, Math::addExact);
  }

  private static long added(Operation operation) {
    return Counter.added(operation.f(), operation.invocation().value()).orElse(0L);
  }

  private static OptionalLong count(Operation read) {
    return read.f().equals("read") && read.isOk() && read.result() instanceof Long count
        ? OptionalLong.of(count)
        : OptionalLong.empty();
  }
}
