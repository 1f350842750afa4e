package minos.process;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects the protocol violations of a node's programs: describes the first one, and counts the
 * others, which usually follow from it. Thread-safe.
 */
public final class ProtocolViolations {
  private @Nullable String first;
  private long more;

  public synchronized void add(String what) {
    if (first == null) {
      first = what;
    } else {
      more++;
    }
  }

  synchronized Optional<String> inWords() {
    return Optional.ofNullable(first)
        .map(it -> more == 0 ? it : "%s (and %,d more violations)".formatted(it, more));
  }
}
