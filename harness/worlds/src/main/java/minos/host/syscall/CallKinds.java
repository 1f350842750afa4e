package minos.host.syscall;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import minos.cluster.CallPoint;
import minos.cluster.SystemCalls;
import minos.time.RealTime;

/**
 * Learns the kinds of system calls that the servers of a cluster make on their files, and chooses
 * among them. A kind is a call, the pattern of its file name, and the previous call on that
 * pattern, such as {@code fsync *.wal after write}. Thread-safe.
 */
public final class CallKinds {
  private static final Pattern NUMBER = Pattern.compile("(?<=tmp)\\w{6,}|[0-9a-f]{8,}|\\d+");

  /**
   * Beyond this many patterns, all new file names, such as random names, share the pattern {@code
   * *}.
   */
  private static final int PATTERNS_MAX = 100;

  private static final int FILES_MAX = 1_000;

  /** How many calls are chosen in a second, if all kinds keep coming. */
  private static final double CHOICES_PER_SECOND = 4;

  /**
   * How likely an armed fault takes a call that is no routine; an election or a catch-up has about
   * ten.
   */
  private static final double ARMED_CHANCE = 0.25;

  /** Routine calls are part of a catch-up, too, but other faults also reach them. */
  private static final double ARMED_ROUTINE_CHANCE = 0.06;

  /**
   * A kind is routine if a steady leader has made more than one in this many of its calls. A few
   * are due to elections that Minos noticed late.
   */
  private static final int ROUTINE_ONE_IN = 25;

  private final RealTime clock = new RealTime();
  private Map<String, Integer> earlierHits = new HashMap<>();
  private final Map<String, Long> counts = new HashMap<>();
  private final Map<String, Long> steadyCounts = new HashMap<>();
  private final Set<String> patterns = new HashSet<>();
  private final Map<Path, String> patternByFile = new HashMap<>();
  private final Set<SystemCalls.Spared> spared = new HashSet<>();
  private final Set<String> hitKinds = new HashSet<>();

  synchronized void countHitsIn(Map<String, Integer> shared) {
    earlierHits = shared;
  }

  /**
   * Counts a call, and returns its kind.
   *
   * @param file within the data folder
   * @param latest the server's latest call by pattern; is updated
   * @param isSteady see {@link SystemCalls#setSteady}
   */
  synchronized String count(String call, Path file, Map<String, String> latest, boolean isSteady) {
    String pattern = pattern(file);
    String before = latest.put(pattern, call);
    if (call.equals("create") || call.equals("rename") || call.equals("unlink")) {
      latest.put(pattern(Objects.requireNonNullElse(file.getParent(), Path.of(""))), call);
    }
    String kind = call + " " + pattern + (before == null ? "" : " after " + before);
    counts.merge(kind, 1L, Long::sum);
    if (isSteady) {
      steadyCounts.merge(kind, 1L, Long::sum);
    }
    return kind;
  }

  /**
   * Caches the pattern: most calls are on the same few files, and the server is blocked meanwhile.
   */
  private String pattern(Path file) {
    if (patternByFile.size() > FILES_MAX) {
      patternByFile.clear();
    }
    return patternByFile.computeIfAbsent(file, this::newPattern);
  }

  private String newPattern(Path file) {
    String pattern =
        file.toString().isEmpty() ? "." : NUMBER.matcher(file.toString()).replaceAll("*");
    if (patterns.size() < PATTERNS_MAX) {
      patterns.add(pattern);
    }
    return patterns.contains(pattern) ? pattern : "*";
  }

  /**
   * The probability that a fault picks a call. Each kind gets the same probability per second,
   * however frequent it is, and a lower one after each hit. The probability grows with the time
   * that the fault has waited.
   */
  synchronized double pickProbability(String kind, CallPoint fault, double waitedSeconds) {
    double weights = counts.keySet().stream().mapToDouble(each -> weight(each, fault)).sum();
    double secondsPerCall = clock.nanos() / 1e9 / counts.getOrDefault(kind, 1L);
    double waitFactor = 1 + Math.pow(2 * waitedSeconds, 4);
    // Capped below 1, so that the first in a series of rare calls is not always picked.
    return Math.min(
        0.5, CHOICES_PER_SECOND * secondsPerCall * weight(kind, fault) / weights * waitFactor);
  }

  /**
   * How likely an armed fault takes a call. It prefers the kinds that occur only in elections,
   * catch-ups and recovery, and among them those with few hits.
   *
   * @param occurrence 1 for the first call of this kind since the fault was armed
   */
  synchronized double armedChance(String kind, CallPoint fault, int occurrence) {
    boolean isRoutine =
        steadyCounts.getOrDefault(kind, 0L) * ROUTINE_ONE_IN > counts.getOrDefault(kind, 0L);
    double meanHits =
        counts.keySet().stream().mapToInt(each -> hits(each, fault)).average().orElse(0);
    double novelty = Math.min(2, (1 + meanHits) / (1 + hits(kind, fault)));
    return (isRoutine ? ARMED_ROUTINE_CHANCE : ARMED_CHANCE) * novelty / occurrence;
  }

  /** Hits that are counted under the kind alone apply to every fault at it. */
  private int hits(String kind, CallPoint fault) {
    return earlierHits.getOrDefault(kind, 0) + earlierHits.getOrDefault(hitKey(kind, fault), 0);
  }

  private double weight(String kind, CallPoint fault) {
    return Math.pow(1 + hits(kind, fault), -2);
  }

  private static String hitKey(String kind, CallPoint fault) {
    return kind + fault.isAfter() + fault.then();
  }

  synchronized void recordSpared(SystemCalls.Spared data) {
    spared.add(data);
  }

  synchronized void recordHit(CallPoint point) {
    hitKinds.add(point.kind());
    earlierHits.merge(hitKey(point.kind(), point), 1, Integer::sum);
  }

  synchronized SystemCalls.Kinds count() {
    return new SystemCalls.Kinds(counts.size(), hitKinds.size(), Set.copyOf(spared));
  }
}
