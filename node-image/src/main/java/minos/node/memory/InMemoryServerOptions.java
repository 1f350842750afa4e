package minos.node.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.raft.CompactionSettings;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftTimeouts;

/**
 * Command-line options of an {@link InMemoryServer}.
 *
 * @param flaw id of a flaw
 */
public record InMemoryServerOptions(Optional<String> flaw, RaftTimeouts timeouts) {

  private static final CompactionSettings NEVER = new CompactionSettings(Long.MAX_VALUE, 0, 1);

  public InMemoryServerOptions {
    if (timeouts.heartbeat().compareTo(timeouts.electionMin()) >= 0) {
      throw new IllegalArgumentException("--heartbeat-ms must be less than --election-timeout-ms");
    }
  }

  /**
   * Replaces these defaults by the options of the user.
   *
   * @param word the flag behind them, for error messages
   * @throws IllegalArgumentException with one line for the user
   */
  public InMemoryServerOptions but(List<String> given, String word) {
    List<String> options = new ArrayList<>(given);
    Optional<String> otherFlaw = take(options, "--flaw");
    Duration timeout =
        take(options, "--election-timeout-ms")
            .map(InMemoryServerOptions::millis)
            .orElse(timeouts.electionMin());
    Duration beat =
        take(options, "--heartbeat-ms")
            .map(InMemoryServerOptions::millis)
            .orElse(timeouts.heartbeat());
    if (!options.isEmpty()) {
      throw new IllegalArgumentException(
          options.getFirst()
              + ": before "
              + word
              + " only --flaw, --election-timeout-ms and --heartbeat-ms are allowed");
    }
    return new InMemoryServerOptions(otherFlaw.or(() -> flaw), new RaftTimeouts(timeout, beat));
  }

  /** The settings of a server with these timeouts, which never takes a snapshot. */
  public RaftConfig config(NodeId self, List<NodeId> servers, int batchBytes, long seed) {
    return new RaftConfig(self, servers, timeouts, batchBytes, seed).with(NEVER);
  }

  private static Optional<String> take(List<String> options, String name) {
    int at = options.indexOf(name);
    if (at < 0) {
      return Optional.empty();
    }
    if (at + 1 == options.size()) {
      throw new IllegalArgumentException(name + " needs a value");
    }
    options.remove(at);
    return Optional.of(options.remove(at));
  }

  private static Duration millis(String text) {
    return Duration.ofMillis(number(text));
  }

  /**
   * Parses a positive integer.
   *
   * @throws IllegalArgumentException with one line for the user
   */
  public static long number(String text) {
    if (!text.matches("[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(text + ": must be a positive integer");
    }
    return Long.parseLong(text);
  }
}
