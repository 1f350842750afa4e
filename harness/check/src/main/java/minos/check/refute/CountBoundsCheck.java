package minos.check.refute;

import static java.lang.Math.addExact;
import static java.lang.Math.multiplyExact;
import static java.lang.Math.subtractExact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
import minos.model.EtcdCalls;
import minos.model.EtcdStore;
import minos.model.Model;
import minos.model.VersionedRegister;
import org.jspecify.annotations.Nullable;

/**
 * Finds, in one pass for each bound, a call that returned a count, version or revision that is too
 * low or too high, whatever the calls of unknown outcome did. Finding nothing proves nothing.
 *
 * <p>The lower bound is what an earlier call, the <em>anchor</em>, returned, plus the increases
 * that certainly lie between the two calls, minus the decreases that may. The upper bound is the
 * lower bound of the negated counter.
 */
public final class CountBoundsCheck {
  private static final int NO_CALL = -1;

  private final Calls calls;
  private final Count count;
  private final List<Change> changes = new ArrayList<>();

  /**
   * What a call adds, at least and at most.
   *
   * @param result the number after that; null if the call does not return it
   */
  private record Change(long least, long most, @Nullable Long result) {
    Change(long amount, @Nullable Long result) {
      this(amount, amount, result);
    }
  }

  /**
   * The number that a model keeps.
   *
   * @param noun what the model calls it
   */
  private record Count(String noun, long initial, Function<Call, Change> change) {}

  private CountBoundsCheck(Model<?> model, Count count, Calls calls) {
    this.calls = calls;
    this.count = count;
    for (int op : calls.op()) {
      changes.add(count.change.apply(CallsByObject.toModelCall(model, calls.columns(), op)));
    }
  }

  /** The first such call; empty if there is none, or if the model counts nothing. */
  public static Optional<Counterexample> find(Model<?> model, Calls calls) {
    return countOf(model).flatMap(count -> new CountBoundsCheck(model, count, calls).find());
  }

  private static Optional<Count> countOf(Model<?> model) {
    long initial = model.initial() instanceof Long count ? count : 0;
    return switch (model) {
      case Counter _, AddAndGetCounter _ ->
          Optional.of(new Count("count", initial, call -> countChange(model, call)));
      case VersionedRegister _ ->
          Optional.of(new Count("version", initial, call -> versionChange(model, call)));
      case EtcdStore etcd ->
          Optional.of(
              new Count("revision", etcd.initial().revision(), call -> revisionChange(etcd, call)));
      default -> Optional.empty();
    };
  }

  private Optional<Counterexample> find() {
    try {
      return Stream.of(1, -1)
          .flatMap(sign -> findBelowBound(sign).stream())
          .min(Comparator.comparingLong(it -> it.refused().completion().orElseThrow().index()));
    } catch (ArithmeticException e) {
      return Optional.empty(); // A bound can overflow although no count does.
    }
  }

  private static Change versionChange(Model<?> model, Call call) {
    Object version = call.result() instanceof List<?> pair && pair.size() == 2 ? pair.get(0) : null;
    return new Change(model.onlyReads(call) ? 0 : 1, version instanceof Long it ? it : null);
  }

  /** Whether a conditional write or the end of a lease changes anything depends on the state. */
  private static Change revisionChange(EtcdStore model, Call call) {
    int least = EtcdCalls.knownChanges(call).isEmpty() ? 0 : 1;
    int most = model.onlyReads(call) || call.f().equals("grant") ? 0 : 1;
    boolean isOfLease = call.f().equals("grant") || call.f().equals("revoke");
    Optional<Long> revision =
        call.known() && !isOfLease ? EtcdCalls.revision(call) : Optional.empty();
    return new Change(least, most, revision.orElse(null));
  }

  private static Change countChange(Model<?> model, Call call) {
    boolean returnsCount = model instanceof AddAndGetCounter || model.onlyReads(call);
    return new Change(
        Counter.added(call.f(), call.argument()).orElse(0L),
        returnsCount && call.result() instanceof Long count ? count : null);
  }

  private Optional<Counterexample> findBelowBound(int sign) {
    int anchor = NO_CALL;
    long floor = multiplyExact(count.initial, sign); // the bound, but for decreasesBegun
    long decreasesBegun = 0;
    long decreasesEnded = 0;
    int[] anchorAtStart = new int[calls.size()];
    long[] floorAtStart = new long[calls.size()];
    long[] decreasesEndedAtStart = new long[calls.size()];
    for (int event : calls.events()) {
      int call = Calls.callOf(event);
      Change change = changes.get(call);
      long amount = multiplyExact(sign > 0 ? change.least() : change.most(), sign);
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
      Long result = change.result();
      if (result == null) {
        continue;
      }
      long returned = multiplyExact(result, sign);
      long bound = addExact(addExact(floorAtStart[call], decreasesBegun), increase);
      if (returned < bound) {
        return Optional.of(counterexample(call, anchorAtStart[call], sign, sign * bound));
      }
      long ownFloor = subtractExact(returned, addExact(decreasesEndedAtStart[call], decrease));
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
            anchor == NO_CALL
                ? "the %s began at %d".formatted(count.noun, count.initial)
                : returning(anchor),
            sign > 0 ? "least" : "most",
            bound);
    List<Operation> operations =
        anchor == NO_CALL ? List.of(refused) : List.of(calls.operation(anchor), refused);
    return new Counterexample(
        refused,
        /* possible= */ List.of(),
        new Certificate.InProse("impossible " + count.noun, operations, why, /* isTitled= */ true));
  }

  private Reason returning(int call) {
    return Reason.format(
        "%s returned the %s %d",
        Reason.ofOperation(calls.operation(call), calls.f(call), /* remark= */ ""),
        count.noun,
        changes.get(call).result());
  }
}
