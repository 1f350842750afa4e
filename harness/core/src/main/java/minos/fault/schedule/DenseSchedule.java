package minos.fault.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.FaultTrigger;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * Injects one {@link DenseRound} after the other. Its steps have no times: they wait for events of
 * the store, or for a multiple of its election time. So a fast store gets many faults, and a slow
 * one few.
 */
record DenseSchedule(DenseRounds rounds, ElectionTime election, Position position, StoreView view)
    implements FaultSchedule {
  /** An event that has not come after this many election times probably cannot come. */
  private static final int ELECTIONS_TO_WAIT = 4;

  /** A new cluster may need much longer for its first change than for a takeover. */
  private static final long START_NANOS = 20_000_000_000L;

  /** While a single server is away, no event comes. */
  private static final long ALONE_NANOS = 200_000_000;

  /**
   * How far the current round has come.
   *
   * @param left its remaining steps
   * @param actedNanos when the latest fault was injected or healed
   * @param since when the first remaining step was reached; empty until the one before has ended
   * @param trigger the event that has just come
   */
  record Position(
      List<DenseStep> left, long actedNanos, OptionalLong since, Optional<FaultTrigger> trigger) {
    Position reachedAt(long nanos) {
      return new Position(left, actedNanos, OptionalLong.of(nanos), trigger);
    }

    Position replacing(DenseStep first) {
      return new Position(
          Stream.concat(Stream.of(first), left.stream().skip(1)).toList(),
          actedNanos,
          OptionalLong.empty(),
          Optional.empty());
    }

    Position next(long acted, Optional<FaultTrigger> come) {
      return new Position(left.subList(1, left.size()), acted, OptionalLong.empty(), come);
    }
  }

  /**
   * @param interval mean time between two faults; empty to follow the store
   */
  static FaultSchedule of(
      List<NamedFaults> kinds, Roles roles, Optional<Duration> interval, Seed seed) {
    OptionalLong fixed = interval.stream().mapToLong(Duration::toNanos).findFirst();
    return new DenseSchedule(
        DenseRounds.of(kinds, roles, seed),
        new ElectionTime(fixed, List.of()),
        new Position(
            List.of(new DenseStep.Await(StoreEvent.Kind.WRITE, DenseStep.Purpose.RECOVERY)),
            0,
            OptionalLong.empty(),
            Optional.empty()),
        StoreView.NOTHING);
  }

  @Override
  public boolean isReactive() {
    return true;
  }

  @Override
  public FaultSchedule seeing(StoreView latest) {
    return new DenseSchedule(rounds, election, position, latest);
  }

  @Override
  public boolean hasFaultsToCome() {
    return !rounds.missing(view).isEmpty();
  }

  @Override
  public Next next(long nanos) {
    if (position.left().isEmpty()) {
      DenseRounds.Drawn drawn = rounds.draw(view, nanos);
      Position fresh =
          new Position(
              drawn.steps(), position.actedNanos(), OptionalLong.empty(), position.trigger());
      return new DenseSchedule(drawn.rest(), election, fresh, view).next(nanos);
    }
    if (position.since().isEmpty()) {
      return at(position.reachedAt(nanos)).next(nanos);
    }
    long since = position.since().getAsLong();
    long unit = election.nanos(view.takeoverNanos());
    return switch (position.left().getFirst()) {
      case DenseStep.Await await -> await(await, since, nanos);
      case DenseStep.Pause(double elections, long age) ->
          waitUntil(
              Math.max(since + (long) (elections * unit), position.actedNanos() + age), nanos);
      case DenseStep.Sleep(long length) -> waitUntil(since + length, nanos);
      case DenseStep.Inject inject ->
          begin(
              new FaultAction.Inject(inject.fault().apply(view, unit), position.trigger()),
              inject.awaited(),
              nanos);
      case DenseStep.Heal heal -> begin(heal.action(), true, nanos);
    };
  }

  private Next waitUntil(long end, long nanos) {
    return nanos < end
        ? new Next.Wait(end, this)
        : at(position.next(position.actedNanos(), Optional.empty())).next(nanos);
  }

  private Next await(DenseStep.Await await, long since, long nanos) {
    // Other events may come while a fault is still being injected; writes from before do not count.
    long from = await.event() == StoreEvent.Kind.WRITE ? since : position.actedNanos();
    boolean hasCome =
        (await.event() == StoreEvent.Kind.WRITE && await.purpose() != DenseStep.Purpose.TRIGGER)
            ? view.hasServed(from)
            : view.hasSeen(await.event(), from);
    long limit = since + patienceNanos(await.purpose());
    if (!hasCome && nanos < limit) {
      return new Next.Await(await.event(), limit, this);
    }
    if (hasCome && isSlowRecovery(await, nanos - since)) {
      return at(position.replacing(new DenseStep.Sleep(nanos - since))).next(nanos);
    }
    Optional<FaultTrigger> trigger =
        Optional.of(new FaultTrigger(await.event(), nanos - from)).filter(any -> hasCome);
    ElectionTime measured =
        await.purpose() == DenseStep.Purpose.ELECTION
            ? election.with(nanos - position.actedNanos())
            : election;
    return new DenseSchedule(rounds, measured, position.next(position.actedNanos(), trigger), view)
        .next(nanos);
  }

  /**
   * A single server that is slow to recover may then serve for as long. It would else be down
   * nearly all the time, and have only a few writes to lose.
   */
  private boolean isSlowRecovery(DenseStep.Await await, long waitedNanos) {
    return await.purpose() == DenseStep.Purpose.RECOVERY
        && rounds.roles().nodeCount() == 1
        && waitedNanos > ALONE_NANOS;
  }

  private long patienceNanos(DenseStep.Purpose purpose) {
    if (purpose != DenseStep.Purpose.RECOVERY && rounds.roles().nodeCount() == 1) {
      return ALONE_NANOS;
    }
    return switch (purpose) {
      case TRIGGER, ELECTION ->
          Math.min(
              ELECTIONS_TO_WAIT * election.nanos(view.takeoverNanos()),
              view.takeoverNanos() * 3 / 2);
      case RECOVERY -> Math.max(2 * view.takeoverNanos(), rounds.faults() == 0 ? START_NANOS : 0);
    };
  }

  private Next begin(FaultAction action, boolean awaited, long nanos) {
    return new Next.Begin(action, awaited, false, at(position.next(nanos, Optional.empty())));
  }

  private DenseSchedule at(Position other) {
    return new DenseSchedule(rounds, election, other, view);
  }
}
