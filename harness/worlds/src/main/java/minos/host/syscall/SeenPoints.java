package minos.host.syscall;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.ErrorPathCounts;
import minos.cluster.SeenErrorPath;
import minos.cluster.SeenErrorPath.Occasion;

/**
 * The crash points of one server, across its restarts, and their error paths. Changed under the
 * lock of the {@link Supervisor}, and read without it.
 */
final class SeenPoints {
  /** Enough for the calls that other threads make on the log while one thread is between two. */
  private static final int LATEST_MAX = 20;

  private final Map<String, Occasion> occasions = new ConcurrentHashMap<>();
  private final Set<String> pointsWithCutWrites = ConcurrentHashMap.newKeySet();
  private final Set<String> sinceStart = new HashSet<>();
  private final Deque<String> latest = new ArrayDeque<>();
  private final boolean canFailSyncs;
  private volatile ErrorPathCounts counts = new ErrorPathCounts();
  private boolean hasLoadBegun;

  SeenPoints(boolean canFailSyncs) {
    this.canFailSyncs = canFailSyncs;
  }

  void beginLoad(ErrorPathCounts sharedCounts) {
    counts = sharedCounts;
    hasLoadBegun = true;
    sinceStart.clear();
  }

  void beforeStart() {
    sinceStart.clear();
    latest.clear();
  }

  void add(String point) {
    if (latest.size() == LATEST_MAX) {
      latest.removeLast();
    }
    latest.addFirst(point);
    boolean isRepeat = !sinceStart.add(point);
    if (!hasLoadBegun) {
      occasions.put(point, Occasion.FIRST_START);
    } else if (occasions.get(point) != Occasion.REPEATEDLY) {
      occasions.put(point, isRepeat ? Occasion.REPEATEDLY : Occasion.ONCE_PER_START);
    }
  }

  /** The latest of the server's last few points that is not on these files. Needs the lock. */
  Optional<String> latestBeside(String filePattern) {
    return latest.stream()
        .filter(it -> !ErrorPath.filePatternOf(it).equals(filePattern))
        .findFirst();
  }

  /** Whether the writes at a point are known to cross the end of a page. */
  boolean canCutWrites(String point) {
    return pointsWithCutWrites.contains(point);
  }

  void allowCutWrites(String point) {
    pointsWithCutWrites.add(point);
  }

  ErrorPathCounts counts() {
    return counts;
  }

  boolean allows(String point, CallPoint.Action action) {
    return action.appliesTo(point)
        && (!action.cutsWrite() || canCutWrites(point))
        && (action != CallPoint.Action.FAILED_SYNC || canFailSyncs)
        && (!action.needsWaitingClient() || occasions.get(point) == Occasion.REPEATEDLY);
  }

  /** The points that the server keeps coming back to, sorted. */
  List<String> repeatedPoints() {
    return occasions.keySet().stream()
        .filter(point -> occasions.get(point) == Occasion.REPEATEDLY)
        .sorted()
        .toList();
  }

  List<SeenErrorPath> errorPaths() {
    return occasions.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .flatMap(seen ->
            Stream.of(ErrorPath.Answer.values())
                .filter(answer -> allows(seen.getKey(), answer.action()))
                .map(answer -> counts.seen(new ErrorPath(seen.getKey(), answer), seen.getValue())))
        .toList();
  }
}
