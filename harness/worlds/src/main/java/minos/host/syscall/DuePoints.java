package minos.host.syscall;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.SeenErrorPath;
import minos.cluster.SeenErrorPath.Occasion;

/**
 * The crash points at which a fault is due that leaves its call open: those where its answer has
 * had the fewest turns, and any that the server has not shown yet. But an answer goes first to the
 * busiest point, which is nearly always the log: a short run may not give it twice.
 */
final class DuePoints {
  private final SeenPoints points;
  private final Optional<ErrorPath.Answer> answer;
  private final List<SeenErrorPath> due;
  private final boolean awaitsBusiest;

  /** A stall is no error path, so it goes to any point that the server repeats. */
  private final Optional<String> stallPoint;

  DuePoints(CallPoint fault, SeenPoints points, SyscallStatistics statistics) {
    this.points = points;
    this.answer = ErrorPath.Answer.of(fault);
    boolean restarts = fault.timing() == CallPoint.Timing.AFTER_RESTART;
    List<SeenErrorPath> candidates =
        points.errorPaths().stream()
            .filter(it -> answer.equals(Optional.of(it.path().answer())))
            .filter(it ->
                restarts
                    ? it.occasion() != Occasion.FIRST_START
                    : it.occasion() == Occasion.REPEATEDLY)
            .toList();
    int firstTurn = candidates.stream().mapToInt(SeenErrorPath::turn).min().orElse(0);
    Optional<SeenErrorPath> busiest =
        candidates.stream()
            .max(Comparator.comparingLong(it -> statistics.callCount(it.path().point())))
            .filter(it -> it.turn() == 0 && !restarts);
    this.awaitsBusiest = busiest.isPresent();
    this.due =
        busiest
            .map(List::of)
            .orElse(candidates.stream().filter(it -> it.turn() == firstTurn).toList());
    List<String> repeated = points.repeatedPoints();
    this.stallPoint =
        repeated.isEmpty()
            ? Optional.empty()
            : Optional.of(repeated.get(Math.floorMod(fault.kind().hashCode(), repeated.size())));
  }

  boolean awaitsBusiest() {
    return awaitsBusiest;
  }

  boolean contains(String point) {
    if (answer.isEmpty()) {
      return stallPoint.map(point::equals).orElse(true);
    }
    ErrorPath path = new ErrorPath(point, answer.get());
    if (awaitsBusiest) {
      return path.equals(due.getFirst().path());
    }
    return due.isEmpty()
        || points.counts().seen(path, Occasion.REPEATEDLY).turn() <= due.getFirst().turn();
  }

  /** Records that the fault has waited in vain for all due points except the one that it hit. */
  void countMisses(Optional<String> hitPoint) {
    due.stream()
        .map(SeenErrorPath::path)
        .filter(path -> !hitPoint.equals(Optional.of(path.point())))
        .forEach(points.counts()::addMiss);
  }
}
