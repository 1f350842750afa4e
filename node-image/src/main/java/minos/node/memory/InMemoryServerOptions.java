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
 * @param flaw the id of a bug to plant, if any
 */
public record InMemoryServerOptions(Optional<String> flaw, RaftTimeouts timeouts) {

  private static final CompactionSettings NO_COMPACTION =
      new CompactionSettings(
          /* thresholdBytes= */ Long.MAX_VALUE, /* retainedBytes= */ 0, /* chunkBytes= */ 1);

  public InMemoryServerOptions {
    if (timeouts.heartbeat().compareTo(timeouts.electionMin()) >= 0) {
      throw new IllegalArgumentException("--heartbeat-ms must be less than --election-timeout-ms");
    }
  }

  /**
   * Returns a copy in which the user's arguments override this record's values.
   *
   * @param modeFlag the flag that follows the options, such as {@code --maelstrom}, for error
   *     messages
   * @throws IllegalArgumentException with a one-line message for the user
   */
  public InMemoryServerOptions withOverrides(List<String> arguments, String modeFlag) {
    List<String> options = new ArrayList<>(arguments);
    Optional<String> flawOverride = removeOption(options, "--flaw");
    Duration electionTimeout =
        removeOption(options, "--election-timeout-ms")
            .map(InMemoryServerOptions::parseMillis)
            .orElse(timeouts.electionMin());
    Duration heartbeat =
        removeOption(options, "--heartbeat-ms")
            .map(InMemoryServerOptions::parseMillis)
            .orElse(timeouts.heartbeat());
    if (!options.isEmpty()) {
      throw new IllegalArgumentException(
          options.getFirst()
              + ": before "
              + modeFlag
              + " only --flaw, --election-timeout-ms and --heartbeat-ms are allowed");
    }
    return new InMemoryServerOptions(
        flawOverride.or(() -> flaw), new RaftTimeouts(electionTimeout, heartbeat));
  }

  /** The Raft configuration with these timeouts and with snapshots disabled. */
  public RaftConfig config(NodeId self, List<NodeId> servers, int batchBytes, long seed) {
    return new RaftConfig(self, servers, timeouts, batchBytes, seed).with(NO_COMPACTION);
  }

  private static Optional<String> removeOption(List<String> options, String name) {
    int index = options.indexOf(name);
    if (index < 0) {
      return Optional.empty();
    }
    if (index + 1 == options.size()) {
      throw new IllegalArgumentException(name + " needs a value");
    }
    String value = options.remove(index + 1);
    options.remove(index);
    return Optional.of(value);
  }

  private static Duration parseMillis(String text) {
    return Duration.ofMillis(parsePositive(text));
  }

  /**
   * Parses a positive integer.
   *
   * @throws IllegalArgumentException with a one-line message for the user
   */
  public static long parsePositive(String text) {
    if (!text.matches("[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(text + ": must be a positive integer");
    }
    return Long.parseLong(text);
  }
}
