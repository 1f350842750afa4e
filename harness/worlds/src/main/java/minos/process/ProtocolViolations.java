package minos.process;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects a node's protocol violations. Describes only the first and counts the rest, which are
 * usually follow-on errors. Thread-safe.
 */
public final class ProtocolViolations {
  private @Nullable String first;
  private long furtherCount;

  public synchronized void add(String violation) {
    if (first == null) {
      first = violation;
    } else {
      furtherCount++;
    }
  }

  synchronized Optional<String> describe() {
    if (first == null || furtherCount == 0) {
      return Optional.ofNullable(first);
    }
    return Optional.of("%s (and %,d more violations)".formatted(first, furtherCount));
  }
}
