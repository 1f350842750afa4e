package minos.suite.finding;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One run of a suite, with all its shards.
 *
 * @param commit the commit of the store under test; empty outside a repository
 */
public record Night(Instant started, Optional<String> commit) {

  /** Follows the commit of a tree with uncommitted changes, as in {@code git describe}. */
  public static final String DIRTY = "-dirty";

  /** How many nights are remembered, for each finding and for each store. */
  static final int NIGHTS_KEPT = 60;

  public LocalDate date() {
    return LocalDate.ofInstant(started, ZoneOffset.UTC);
  }

  /** Appends an element, keeping only the last {@link #NIGHTS_KEPT}. */
  static <T> List<T> appendAndTrim(List<T> earlier, T latest) {
    return Stream.concat(earlier.stream(), Stream.of(latest))
        .skip(Math.max(0, earlier.size() + 1 - NIGHTS_KEPT))
        .toList();
  }
}
