package minos.host.syscall;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import minos.cluster.ErrorPath;
import minos.cluster.SystemCalls;

/**
 * Classifies the file system calls of a cluster's servers, and decides which calls an armed fault
 * hits. A call's kind consists of its name, its file name pattern, and the previous call on that
 * pattern. Example: {@code fsync *.wal after write}. Thread-safe.
 *
 * <p>A fault either waits a few seconds for a call, or is <em>armed</em>: it keeps waiting while
 * later faults are injected, since these may provoke rare calls.
 */
public final class SyscallStatistics {
  private static final String UUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}";
  private static final String RANDOM_SUFFIX_AFTER_TMP = "(?<=tmp)\\w{6,}";

  /** Of mkstemp(3): six letters and digits, which in a chosen name would be of one case. */
  private static final String RANDOM_SUFFIX =
      "(?<=[._-])(?=\\p{Alnum}+\\p{Upper}|\\p{Upper}\\p{Alnum}*\\d)(?=\\p{Alnum}*[a-z\\d])\\p{Alnum}{6}$";

  private static final String HEX_OR_DECIMAL_NUMBER = "[0-9a-f]{8,}|\\d+";

  /** The parts of a file name that vary. */
  private static final Pattern VARIABLE_PART =
      Pattern.compile(
          String.join("|", UUID, RANDOM_SUFFIX_AFTER_TMP, RANDOM_SUFFIX, HEX_OR_DECIMAL_NUMBER));

  /**
   * Once there are this many patterns (random file names can cause that), new names map to {@code
   * *}.
   */
  private static final int PATTERNS_MAX = 100;

  private static final int CACHED_FILES_MAX = 1_000;

  /**
   * The probability that an armed fault picks a non-routine call: one of a kind that a steady
   * leader hardly ever makes. An election or catch-up makes about ten such calls.
   */
  private static final double ARMED_PICK_PROBABILITY = 0.25;

  /** The same for routine calls. It is lower because other faults already cover them. */
  private static final double ARMED_ROUTINE_PICK_PROBABILITY = 0.06;

  /**
   * A kind is routine if more than 1 in 25 of its calls come from a steady leader. The margin
   * allows for elections that Minos noticed late.
   */
  private static final int ROUTINE_ONE_IN = 25;

  private final Map<String, Long> callsByKind = new HashMap<>();
  private final Map<String, Long> steadyLeaderCallsByKind = new HashMap<>();
  private final Set<String> patterns = new HashSet<>();
  private final Map<Path, String> patternByFile = new HashMap<>();
  private final Set<SystemCalls.Spared> sparedReasons = new HashSet<>();
  private final Set<String> hitKinds = new HashSet<>();

  /**
   * Counts a call, and returns its kind.
   *
   * @param file relative to the data folder
   * @param lastCalls the server's last call per pattern; updated here
   * @param hasSteadyLeader whether the calling server is the stable leader of a working cluster
   */
  synchronized String recordCall(
      String call, Path file, Map<String, String> lastCalls, boolean hasSteadyLeader) {
    String pattern = pattern(file);
    String previousCall = lastCalls.put(pattern, call);
    if (call.equals("create") || call.equals("rename") || call.equals("unlink")) {
      // These calls also change the folder, so that its next call is "fsync . after rename", say.
      Path folder = Objects.requireNonNullElse(file.getParent(), Path.of(""));
      lastCalls.put(pattern(folder), call);
    }
    String kind = call + " " + pattern + (previousCall == null ? "" : " after " + previousCall);
    callsByKind.merge(kind, 1L, Long::sum);
    if (hasSteadyLeader) {
      steadyLeaderCallsByKind.merge(kind, 1L, Long::sum);
    }
    return kind;
  }

  synchronized long callCount(String kind) {
    return callsByKind.getOrDefault(kind, 0L);
  }

  /** The name pattern of the files with the most frequent call, which is nearly always the log. */
  synchronized String busiestFiles() {
    return callsByKind.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(it -> ErrorPath.filePatternOf(it.getKey()))
        .orElse("");
  }

  /** Whether there are more name patterns than the basic three: a folder, a log and a term file. */
  synchronized boolean hasManyFiles() {
    return patterns.size() > 3;
  }

  /**
   * A file's name pattern. It is cached, because the server is blocked during this method, and most
   * calls are on the same few files.
   */
  private String pattern(Path file) {
    if (patternByFile.size() > CACHED_FILES_MAX) {
      patternByFile.clear();
    }
    return patternByFile.computeIfAbsent(file, this::newPattern);
  }

  private String newPattern(Path file) {
    String pattern =
        file.toString().isEmpty() ? "." : VARIABLE_PART.matcher(file.toString()).replaceAll("*");
    if (patterns.size() < PATTERNS_MAX) {
      patterns.add(pattern);
    }
    return patterns.contains(pattern) ? pattern : "*";
  }

  /**
   * The probability that an armed fault picks this call. Favors kinds that occur only in elections,
   * catch-ups and recovery, and kinds with few hits.
   *
   * @param hits how often faults have hit a kind
   * @param occurrence 1 for the first call of this kind since the fault was armed
   * @param wasIdle whether the server has been idle since the fault was armed. Its next calls then
   *     usually belong to an election, even if client writes cause the same kinds of calls
   */
  synchronized double armedPickProbability(
      String kind, ToIntFunction<String> hits, int occurrence, boolean wasIdle) {
    boolean isMadeBySteadyLeader =
        steadyLeaderCallsByKind.getOrDefault(kind, 0L) * ROUTINE_ONE_IN
            > callsByKind.getOrDefault(kind, 0L);
    // With only a log and a term file, a catch-up makes the same calls as normal writes, so no call
    // counts as routine.
    boolean isRoutine = !wasIdle && hasManyFiles() && isMadeBySteadyLeader;
    double meanHits = callsByKind.keySet().stream().mapToInt(hits).average().orElse(0);
    // Above 1 if this kind has had fewer hits than the average kind.
    double novelty = Math.min(2, (1 + meanHits) / (1 + hits.applyAsInt(kind)));
    return (isRoutine ? ARMED_ROUTINE_PICK_PROBABILITY : ARMED_PICK_PROBABILITY)
        * novelty
        / occurrence;
  }

  /** Records why a simulated fault had to keep data that a real one could have lost. */
  synchronized void recordWhyDataSurvived(SystemCalls.Spared reason) {
    sparedReasons.add(reason);
  }

  synchronized void recordHit(String kind) {
    hitKinds.add(kind);
  }

  synchronized SystemCalls.Kinds summary() {
    return new SystemCalls.Kinds(callsByKind.size(), hitKinds.size(), Set.copyOf(sparedReasons));
  }
}
