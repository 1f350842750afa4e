package minos.check.refute;

import static java.lang.Math.addExact;
import static java.lang.Math.multiplyExact;
import static java.lang.Math.subtractExact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.history.Operation;
import minos.model.AddAndGetCounter;
import minos.model.Call;
import minos.model.Counter;
import minos.model.Model;
import minos.model.VersionedRegister;
import org.jspecify.annotations.Nullable;

/**
 * Finds, in one pass for each bound, a call that returned a count or a version that is too low or
 * too high, whatever the calls of unknown outcome did. Finding nothing proves nothing.
 *
 * <p>The lower bound is what an earlier call, the <em>anchor</em>, returned, plus the increases
 * that certainly lie between the two calls, minus the decreases that may. The upper bound is the
 * lower bound of the negated counter.
 */
public final class CountBoundsCheck {
  private static final int NO_CALL = -1;

  private final Calls calls;

  /** What the model calls its number. */
  private final String noun;

  private final long initial;
  private final List<Change> changes = new ArrayList<>();

  /** What a call adds, and the number after that; null if the call does not return it. */
  private record Change(long amount, @Nullable Long result) {}

  private CountBoundsCheck(Model<?> model, Calls calls) {
    this.calls = calls;
    boolean hasVersions = model instanceof VersionedRegister;
    noun = hasVersions ? "version" : "count";
    initial = model.initial() instanceof Long count ? count : 0;
    for (int op : calls.op()) {
      Call call = CallsByObject.toModelCall(model, calls.columns(), op);
      changes.add(hasVersions ? versionChange(model, call) : countChange(model, call));
    }
  }

  /** The first such call; empty if there is none, or if the model counts nothing. */
  public static Optional<Counterexample> find(Model<?> model, Calls calls) {
    if (!(model instanceof Counter
        || model instanceof AddAndGetCounter
        || model instanceof VersionedRegister)) {
      return Optional.empty();
    }
    CountBoundsCheck check = new CountBoundsCheck(model, calls);
    try {
      return Stream.of(1, -1)
          .flatMap(sign -> check.findBelowBound(sign).stream())
          .min(Comparator.comparingLong(it -> it.refused().completion().orElseThrow().index()));
    } catch (ArithmeticException e) {
      return Optional.empty(); // A bound can overflow although no count does.
    }
  }

  private static Change versionChange(Model<?> model, Call call) {
    Object version = call.result() instanceof List<?> pair && pair.size() == 2 ? pair.get(0) : null;
    return new Change(model.onlyReads(call) ? 0 : 1, version instanceof Long it ? it : null);
  }

  private static Change countChange(Model<?> model, Call call) {
    boolean returnsCount = model instanceof AddAndGetCounter || model.onlyReads(call);
    return new Change(
        Counter.added(call.f(), call.argument()).orElse(0L),
        returnsCount && call.result() instanceof Long count ? count : null);
  }

  private Optional<Counterexample> findBelowBound(int sign) {
    int anchor = NO_CALL;
    long floor = multiplyExact(initial, sign); // the bound, but for decreasesBegun
    long decreasesBegun = 0;
    long decreasesEnded = 0;
    int[] anchorAtStart = new int[calls.size()];
    long[] floorAtStart = new long[calls.size()];
    long[] decreasesEndedAtStart = new long[calls.size()];
    for (int event : calls.events()) {
      int call = Calls.callOf(event);
      long amount = multiplyExact(changes.get(call).amount(), sign);
      long decrease = Math.min(amount, 0);
      long increase = Math.max(amount, 0);
      if (!Calls.isReturn(event)) {
        anchorAtStart[call] = anchor;
        floorAtStart[call] = floor;
        decreasesEndedAtStart[call] = decreasesEnded;
        decreasesBegun = addExact(decreasesBegun, decrease);
        continue;
      }
      decreasesEnded = addExact(decreasesEnded, decrease);
      if (anchor == NO_CALL || calls.precedes(anchor, call)) {
        floor = addExact(floor, increase);
      }
      Long result = changes.get(call).result();
      if (result == null) {
        continue;
      }
      long count = multiplyExact(result, sign);
      long bound = addExact(addExact(floorAtStart[call], decreasesBegun), increase);
      if (count < bound) {
        return Optional.of(counterexample(call, anchorAtStart[call], sign, sign * bound));
      }
      long ownFloor = subtractExact(count, addExact(decreasesEndedAtStart[call], decrease));
      if (ownFloor > floor) {
        anchor = call;
        floor = ownFloor;
      }
    }
    return Optional.empty();
  }

  private Counterexample counterexample(int call, int anchor, int sign, long bound) {
    Operation refused = calls.operation(call);
    Reason why =
        Reason.format(
            "%s, but %s, and the changes since then give at %s %d, whatever those of unknown"
                + " outcome did.",
            returning(call),
            anchor == NO_CALL ? "the %s began at %d".formatted(noun, initial) : returning(anchor),
            sign > 0 ? "least" : "most",
            bound);
    List<Operation> operations =
        anchor == NO_CALL ? List.of(refused) : List.of(calls.operation(anchor), refused);
    return new Counterexample(
        refused,
        /* possible= */ List.of(),
        new Certificate.InProse("impossible " + noun, operations, why, /* isTitled= */ true));
  }

  private Reason returning(int call) {
    return Reason.format(
        "%s returned the %s %d",
        Reason.ofOperation(calls.operation(call), calls.f(call), /* remark= */ ""),
        noun,
        changes.get(call).result());
  }
}
