package minos.node.storage;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Records which entries each segment truncates. A log can begin with a segment only if no later
 * record truncates the entry before it.
 */
final class SegmentTruncations {
  /** The lowest truncated index, by the number of the segment. */
  private final NavigableMap<Long, Long> lowest = new TreeMap<>();

  /** Records that this segment truncates the log from this index on. */
  void add(long segment, long index) {
    lowest.merge(segment, index, Math::min);
  }

  /** Forgets the segments before this one, which were removed. */
  void forgetBefore(long segment) {
    lowest.headMap(segment).clear();
  }

  /**
   * Whether the log may begin with this segment, because no later record truncates the entry before
   * it.
   */
  boolean leaveBaseOf(SegmentHeader segment) {
    long base = segment.base().index();
    return lowest.tailMap(segment.number()).values().stream().allMatch(cut -> cut > base);
  }
}
