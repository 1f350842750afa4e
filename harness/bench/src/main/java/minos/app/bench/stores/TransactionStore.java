package minos.app.bench.stores;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import minos.check.anomaly.Isolation;
import minos.check.hard.OpenOperation;
import minos.check.hard.Traffic;
import org.jspecify.annotations.Nullable;

/**
 * Runs transactions of one to four steps. It is hardly stricter than its level, since a check may
 * take a shortcut if the history also passes a stronger one.
 */
final class TransactionStore extends SampleStore {
  private static final int ACTIVE_KEYS = 20;

  /** A key of lists is replaced after so many appends, or reads would grow without end. */
  private static final int APPENDS_PER_KEY = 32;

  private final Isolation.Level level;
  private final boolean hasLists;
  private final int[] appendCounts = new int[ACTIVE_KEYS];

  /** The values of each key, by the number of the commit that wrote them. */
  private final Map<Object, NavigableMap<Long, Object>> versions = new HashMap<>();

  private long commits;

  TransactionStore(
      Isolation.Level level, boolean hasLists, Traffic traffic, SplittableRandom random) {
    super(traffic, random);
    this.level = level;
    this.hasLists = hasLists;
  }

  @Override
  public void begin(OpenOperation op) {
    List<Object> steps = new ArrayList<>();
    for (int left = random.nextInt(1, 5); left > 0; left--) {
      int slot = random.nextInt(ACTIVE_KEYS);
      long key = slot + (long) ACTIVE_KEYS * (appendCounts[slot] / APPENDS_PER_KEY);
      if (random.nextBoolean()) {
        steps.add(list("r", key, null));
      } else {
        steps.add(list(hasLists ? "append" : "w", key, nextValue()));
        appendCounts[slot] += hasLists ? 1 : 0;
      }
    }
    call(op, "txn", steps);
    op.savedAtInvocation = commits;
  }

  @Override
  public void apply(OpenOperation op) {
    // Cursor stability forbids lost updates, but is no stronger than the levels of snapshots.
    boolean isSerial =
        level.isAtLeast(Isolation.Level.REPEATABLE_READ)
            || level == Isolation.Level.CURSOR_STABILITY;
    long snapshot = isSerial ? commits : op.savedAtInvocation;
    Map<Object, Object> written = new HashMap<>();
    List<Object> results = execute(op, snapshot, written);
    // Lists cannot lose an update and keep one order of their elements.
    op.failed =
        (hasLists || level == Isolation.Level.SNAPSHOT_ISOLATION)
            && written.keySet().stream()
                .anyMatch(key -> versionsOf(key).higherKey(snapshot) != null);
    if (!op.failed) {
      op.result = results;
      commits++;
      written.forEach((key, value) -> versionsOf(key).put(commits, value));
    }
  }

  private List<Object> execute(OpenOperation op, long snapshot, Map<Object, Object> written) {
    List<Object> results = new ArrayList<>();
    for (Object each : asList(op.argument)) {
      List<?> step = asList(each);
      Object key = step.get(1);
      Object old = written.containsKey(key) ? written.get(key) : valueAt(key, snapshot);
      if (step.getFirst().equals("r")) {
        results.add(list("r", key, old));
      } else {
        results.add(step);
        written.put(key, hasLists ? appended(old, step.getLast()) : step.getLast());
      }
    }
    return results;
  }

  private static List<Object> appended(@Nullable Object old, Object element) {
    List<Object> elements = new ArrayList<>(old == null ? List.of() : asList(old));
    elements.add(element);
    return elements;
  }

  private NavigableMap<Long, Object> versionsOf(Object key) {
    return versions.computeIfAbsent(key, unused -> new TreeMap<>());
  }

  private @Nullable Object valueAt(Object key, long commit) {
    Map.Entry<Long, Object> version = versionsOf(key).floorEntry(commit);
    return version == null ? null : version.getValue();
  }

  /**
   * Makes the first of several reads stale. The levels below {@code causal} allow that, and so does
   * any level if no other transaction happens to contradict it.
   */
  @Override
  public boolean falsify(OpenOperation op) {
    List<Object> steps = new ArrayList<>(asList(op.result));
    List<?> first = asList(steps.getFirst());
    Object stale = valueAt(first.get(1), op.savedAtInvocation - 100);
    boolean readsOften = steps.stream().filter(it -> asList(it).getFirst().equals("r")).count() > 2;
    if (op.failed
        || !readsOften
        || !first.getFirst().equals("r")
        || stale == null
        || stale.equals(first.getLast())) {
      return false;
    }
    steps.set(0, list("r", first.get(1), stale));
    op.result = steps;
    return true;
  }
}
