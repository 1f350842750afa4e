package minos.cluster;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How often faults have hit each error path, or have waited for it in vain. The runs of a store
 * share these counts, so that each goes on where the others are. Thread-safe.
 */
public final class ErrorPathCounts {
  private final Map<ErrorPath, Integer> hits = new ConcurrentHashMap<>();
  private final Map<ErrorPath, Integer> misses = new ConcurrentHashMap<>();

  public void addHits(ErrorPath path, int count) {
    hits.merge(path, count, Integer::sum);
  }

  public void addMiss(ErrorPath path) {
    misses.merge(path, 1, Integer::sum);
  }

  public int hits(ErrorPath path) {
    return hits.getOrDefault(path, 0);
  }

  public SeenErrorPath seen(ErrorPath path, SeenErrorPath.Occasion occasion) {
    return new SeenErrorPath(path, occasion, hits(path), misses.getOrDefault(path, 0));
  }
}
