package minos.systems.maelstrom;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A key-value service's consistency model, which decides what state a request sees. */
sealed interface KvConsistency {
  /** The possibly stale value that a request sees; null if the key does not exist. */
  default @Nullable JsonNode visibleValue(String client, JsonNode key) {
    return latestValue(client, key);
  }

  /** The value that the next write would replace; null if the key does not exist. */
  @Nullable JsonNode latestValue(String client, JsonNode key);

  void replace(String client, JsonNode key, JsonNode value);

  /** Makes every request see the latest state. */
  final class Linearizable implements KvConsistency {
    private final Map<JsonNode, JsonNode> values = new HashMap<>();

    @Override
    public @Nullable JsonNode latestValue(String client, JsonNode key) {
      return values.get(key);
    }

    @Override
    public void replace(String client, JsonNode key, JsonNode value) {
      values.put(key, value);
    }
  }

  /**
   * Allows stale reads, but keeps each client's reads monotonic. A write applies to the latest
   * state, and brings the writer up to date.
   */
  final class Sequential implements KvConsistency {
    /** A read sees one of this many most recent states. */
    private static final long RETAINED_STATES = 32;

    private final RandomGenerator random;
    private final Map<JsonNode, NavigableMap<Long, JsonNode>> versions = new HashMap<>();
    private final Map<String, Long> lastSeenByClient = new HashMap<>();

    /** The number of the latest state; each write creates the next state. */
    private long latestState;

    Sequential(RandomGenerator random) {
      this.random = random;
    }

    @Override
    public @Nullable JsonNode visibleValue(String client, JsonNode key) {
      long oldestState =
          Math.max(lastSeenByClient.getOrDefault(client, 0L), latestState - RETAINED_STATES + 1);
      long chosenState = oldestState + random.nextLong(latestState - oldestState + 1);
      lastSeenByClient.put(client, chosenState);
      return valueAt(key, chosenState);
    }

    @Override
    public @Nullable JsonNode latestValue(String client, JsonNode key) {
      lastSeenByClient.put(client, latestState);
      return valueAt(key, latestState);
    }

    private @Nullable JsonNode valueAt(JsonNode key, long state) {
      Map.Entry<Long, JsonNode> version =
          versions.getOrDefault(key, new TreeMap<>()).floorEntry(state);
      return version == null ? null : version.getValue();
    }

    @Override
    public void replace(String client, JsonNode key, JsonNode value) {
      latestState++;
      NavigableMap<Long, JsonNode> keyVersions =
          versions.computeIfAbsent(key, newKey -> new TreeMap<>());
      keyVersions.put(latestState, value);
      // Drop the versions that no retained state can see.
      Long oldest = keyVersions.floorKey(latestState - RETAINED_STATES);
      if (oldest != null) {
        keyVersions.headMap(oldest, /* inclusive= */ false).clear();
      }
      lastSeenByClient.put(client, latestState);
    }
  }

  /**
   * Simulates several replicas that exchange values from time to time; the value with the greater
   * timestamp wins. Each request goes to a random replica.
   */
  final class LastWriteWins implements KvConsistency {
    private static final int REPLICAS = 5;

    private final RandomGenerator random;
    private final List<Map<JsonNode, TimestampedValue>> replicas =
        Stream.<Map<JsonNode, TimestampedValue>>generate(HashMap::new).limit(REPLICAS).toList();
    private final long[] clocks = new long[REPLICAS];

    /** The replica that serves the current request; {@link #visibleValue} picks it. */
    private int chosenReplica;

    private record TimestampedValue(long time, JsonNode value) {}

    LastWriteWins(RandomGenerator random) {
      this.random = random;
    }

    @Override
    public @Nullable JsonNode visibleValue(String client, JsonNode key) {
      gossip(key);
      chosenReplica = random.nextInt(REPLICAS);
      return latestValue(client, key);
    }

    @Override
    public @Nullable JsonNode latestValue(String client, JsonNode key) {
      TimestampedValue stored = replicas.get(chosenReplica).get(key);
      return stored == null ? null : stored.value;
    }

    @Override
    public void replace(String client, JsonNode key, JsonNode value) {
      clocks[chosenReplica]++;
      replicas.get(chosenReplica).put(key, new TimestampedValue(clocks[chosenReplica], value));
    }

    private void gossip(JsonNode key) {
      int source = random.nextInt(REPLICAS);
      int target = random.nextInt(REPLICAS);
      TimestampedValue sourceValue = replicas.get(source).get(key);
      TimestampedValue targetValue = replicas.get(target).get(key);
      clocks[target] = Math.max(clocks[target], clocks[source]);
      if (sourceValue != null && (targetValue == null || targetValue.time < sourceValue.time)) {
        replicas.get(target).put(key, sourceValue);
      }
    }
  }
}
