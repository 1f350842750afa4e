package minos.node.cs3700;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import minos.node.cs3700.CourseServer.CourseOptions;
import minos.node.json.JsonFields;
import minos.raft.RaftRules;
import minos.raft.Role;

/**
 * Replicas for the course CS3700 on virtual time. The network counts the messages between replicas
 * as the course does, whether they arrive or not.
 */
final class CourseCluster {
  static final long SECOND = 1_000_000_000;
  private static final List<String> IDS = List.of("0000", "0001", "0002", "0003", "0004");

  private final Map<String, CourseReplica> replicas = new LinkedHashMap<>();
  private final PriorityQueue<Letter> letters = new PriorityQueue<>();
  private final Set<String> apart = new TreeSet<>();
  private final Set<String> answered = new HashSet<>();
  private final List<Long> latencies = new ArrayList<>();
  private final Map<String, Long> asked = new LinkedHashMap<>();
  private final SplittableRandom random;
  private final double drops;
  private long now;
  private long sequence;
  private long messages;
  private long duplicates;

  private record Letter(long at, long sequence, String target, String text)
      implements Comparable<Letter> {
    @Override
    public int compareTo(Letter other) {
      return at == other.at ? Long.compare(sequence, other.sequence) : Long.compare(at, other.at);
    }
  }

  CourseCluster(long seed, double drops) {
    this.random = new SplittableRandom(seed);
    this.drops = drops;
    CourseOptions usual = CourseOptions.parse(List.of("--cs3700", "1", "0000"));
    for (String id : IDS) {
      List<String> others = IDS.stream().filter(other -> !other.equals(id)).toList();
      CourseOptions options = new CourseOptions(1, id, others, usual.server());
      replicas.put(
          id,
          new CourseReplica(
              CourseServer.config(options, random.nextLong()),
              RaftRules.OF_THE_PAPER,
              0,
              text -> send(id, text)));
    }
  }

  private void send(String source, String text) {
    JsonFields message = JsonFields.of(text);
    String target = message.string("dst");
    if (!IDS.contains(target)) {
      answer(message);
      return;
    }
    messages++;
    if (random.nextDouble() >= drops && apart.contains(source) == apart.contains(target)) {
      long delay = 100_000 + random.nextLong(400_000);
      letters.add(new Letter(now + delay, sequence++, target, text));
    }
  }

  private void answer(JsonFields message) {
    String mid = message.string("MID");
    if (!answered.add(mid)) {
      duplicates++;
    } else if (message.string("type").equals("ok")) {
      latencies.add(now - Objects.requireNonNull(asked.get(mid)));
    }
  }

  void runUntil(double seconds) {
    long end = (long) (seconds * SECOND);
    while (now < end) {
      long next = letters.isEmpty() ? end : Math.min(end, letters.peek().at());
      for (CourseReplica replica : replicas.values()) {
        next = Math.min(next, replica.nextDeadlineNanos());
      }
      now = Math.max(now, next);
      replicas.values().forEach(replica -> replica.tick(now));
      while (!letters.isEmpty() && letters.peek().at() <= now) {
        Letter letter = letters.remove();
        CourseReplica target = replicas.get(letter.target());
        if (target != null) {
          target.receive(letter.text());
        }
      }
    }
  }

  /** Sends a request to the leader, or to any replica if there is none. */
  void ask(int number, boolean get) {
    String mid = "M" + number;
    asked.put(mid, now);
    String target = leader();
    Objects.requireNonNull(replicas.get(target))
        .receive(
            "{\"src\":\"1000\",\"dst\":\"%s\",\"leader\":\"FFFF\",\"type\":\"%s\",\"MID\":\"%s\",\"key\":\"%032d\",\"value\":\"%032d\"}"
                .formatted(target, get ? "get" : "put", mid, number, number));
  }

  private String leader() {
    return replicas.keySet().stream()
        .filter(id -> !apart.contains(id) && role(id) == Role.LEADER)
        .findFirst()
        .orElseGet(() ->
            replicas.keySet().stream().filter(id -> !apart.contains(id)).findFirst().orElseThrow());
  }

  private Role role(String id) {
    return Objects.requireNonNull(replicas.get(id)).role();
  }

  void killLeader() {
    replicas.remove(leader());
  }

  void killFollower() {
    String leader = leader();
    replicas.remove(
        replicas.keySet().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow());
  }

  /**
   * Isolates two of five replicas.
   *
   * @param withLeader whether the leader is one of them, so that it loses its majority
   */
  void part(boolean withLeader) {
    String leader = leader();
    List<String> others = replicas.keySet().stream().filter(id -> !id.equals(leader)).toList();
    apart.addAll(withLeader ? List.of(leader, others.getFirst()) : others.subList(0, 2));
  }

  void join() {
    apart.clear();
  }

  long messages() {
    return messages;
  }

  long duplicates() {
    return duplicates;
  }

  long unanswered() {
    return (long) asked.size() - answered.size();
  }

  Duration median() {
    List<Long> sorted = latencies.stream().sorted().toList();
    return Duration.ofNanos(sorted.get(sorted.size() / 2));
  }
}
