package minos.systems.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The consistency of a key-value service: it decides which state a request sees. */
sealed interface KvConsistency {
  /** The value of a key that a request sees; null if the key does not exist. */
  default @Nullable JsonNode visibleValue(String client, JsonNode key) {
    return latestValue(client, key);
  }

  /** The value of a key that the next change replaces; null if the key does not exist. */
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
   * Lets clients see old states, but no client ever sees an older state than before. A change
   * applies to the latest state, which its client sees from then on.
   */
  final class Sequential implements KvConsistency {
    /** Number of states to keep. */
    private static final long KEPT = 32;

    private final RandomGenerator chance;
    private final Map<JsonNode, NavigableMap<Long, JsonNode>> versions = new HashMap<>();
    private final Map<String, Long> seen = new HashMap<>();
    private long last;

    Sequential(RandomGenerator chance) {
      this.chance = chance;
    }

    @Override
    public @Nullable JsonNode visibleValue(String client, JsonNode key) {
      long from = Math.max(seen.getOrDefault(client, 0L), last - KEPT + 1);
      long at = from + chance.nextLong(last - from + 1);
      seen.put(client, at);
      return at(key, at);
    }

    @Override
    public @Nullable JsonNode latestValue(String client, JsonNode key) {
      seen.put(client, last);
      return at(key, last);
    }

    private @Nullable JsonNode at(JsonNode key, long state) {
      Map.Entry<Long, JsonNode> version =
          versions.getOrDefault(key, new TreeMap<>()).floorEntry(state);
      return version == null ? null : version.getValue();
    }

    @Override
    public void replace(String client, JsonNode key, JsonNode value) {
      last++;
      NavigableMap<Long, JsonNode> of = versions.computeIfAbsent(key, none -> new TreeMap<>());
      of.put(last, value);
      Long oldest = of.floorKey(last - KEPT);
      if (oldest != null) {
        of.headMap(oldest, false).clear();
      }
      seen.put(client, last);
    }
  }

  /**
   * Simulates several replicas that exchange values from time to time; the value with the greater
   * timestamp wins. Each request goes to a random replica.
   */
  final class LastWriteWins implements KvConsistency {
    private static final int REPLICAS = 5;

    private final RandomGenerator chance;
    private final List<Map<JsonNode, Stamped>> replicas =
        Stream.<Map<JsonNode, Stamped>>generate(HashMap::new).limit(REPLICAS).toList();
    private final long[] clocks = new long[REPLICAS];
    private int met;

    private record Stamped(long time, JsonNode value) {}

    LastWriteWins(RandomGenerator chance) {
      this.chance = chance;
    }

    @Override
    public @Nullable JsonNode visibleValue(String client, JsonNode key) {
      gossip(key);
      met = chance.nextInt(REPLICAS);
      return latestValue(client, key);
    }

    @Override
    public @Nullable JsonNode latestValue(String client, JsonNode key) {
      Stamped found = replicas.get(met).get(key);
      return found == null ? null : found.value;
    }

    @Override
    public void replace(String client, JsonNode key, JsonNode value) {
      replicas.get(met).put(key, new Stamped(++clocks[met], value));
    }

    private void gossip(JsonNode key) {
      int source = chance.nextInt(REPLICAS);
      int target = chance.nextInt(REPLICAS);
      Stamped sent = replicas.get(source).get(key);
      Stamped known = replicas.get(target).get(key);
      clocks[target] = Math.max(clocks[target], clocks[source]);
      if (sent != null && (known == null || known.time < sent.time)) {
        replicas.get(target).put(key, sent);
      }
    }
  }
}
