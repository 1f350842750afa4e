package minos.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Latency;
import minos.cluster.StoreChoices;
import minos.cluster.World;
import minos.fault.schedule.SchedulePattern;
import minos.text.ClosestMatch;
import minos.text.Labelled;
import minos.time.Durations;

/**
 * Parses and prints an option's values, so that they round-trip.
 *
 * @param parser throws {@link IllegalArgumentException} naming the expected form
 * @param merger combines an earlier and a later value, or a default and an explicit value
 */
public record OptionType<T>(
    Form form, Function<String, T> parser, Function<T, String> printer, BinaryOperator<T> merger) {
  /** The syntax of an option on the command line. */
  public enum Form {
    /** {@code --time 5s} */
    SINGLE,
    /** {@code --swarm} */
    FLAG,
    /** {@code --flaw RD01 --flaw CL01} */
    REPEATED,
    /** {@code --set a=1,b=2}, which may also be repeated. */
    COMMA_SEPARATED
  }

  /**
   * A comma outside of double quotes: {@code a="x,y",b=2} has two parts. The lookahead requires an
   * even number of quotes after the comma.
   */
  private static final Pattern UNQUOTED_COMMA = Pattern.compile(",(?=([^\"]*\"[^\"]*\")*[^\"]*$)");

  /** The key of a node count that names no role. */
  static final String NO_ROLE = "";

  static final OptionType<String> STRING = single(text -> text, text -> text);
  static final OptionType<Path> FILE = single(Path::of, Path::toString);
  static final OptionType<Integer> COUNT =
      single(numberParser(Integer::valueOf, "a whole number"), Object::toString);
  static final OptionType<Long> SEED =
      single(numberParser(Long::valueOf, "a whole number"), Object::toString);
  static final OptionType<Double> RATE =
      single(numberParser(Double::valueOf, "a number"), OptionType::formatDecimal);
  static final OptionType<Duration> DURATION = single(Durations::parse, Durations::label);
  static final OptionType<MemorySize> MEMORY = single(MemorySize::parse, MemorySize::label);
  static final OptionType<Latency> LATENCY = single(Latency::parse, Latency::label);
  static final OptionType<World> WORLD = single(OptionType::parseWorld, World::label);
  static final OptionType<SchedulePattern> SCHEDULE =
      single(
          text -> parseLabel("schedule", SchedulePattern.values(), text), SchedulePattern::label);

  /** For {@link StoreChoices#nodeCounts}: {@code 5}, or {@code coordinator=3,storage=5}. */
  static final OptionType<Map<String, Integer>> NODE_COUNTS =
      single(
          OptionType::parseNodeCounts,
          counts ->
              counts.containsKey(NO_ROLE)
                  ? String.valueOf(counts.get(NO_ROLE))
                  : formatPairs(counts));

  static final OptionType<Boolean> FLAG =
      new OptionType<>(Form.FLAG, Boolean::valueOf, Object::toString, (first, last) -> last);

  static final OptionType<Map<String, String>> PAIRS =
      new OptionType<>(
          Form.COMMA_SEPARATED, OptionType::parsePairs, OptionType::formatPairs, OptionType::union);

  /** Separate seeds for single parts of a run, as {@code PART=SEED} pairs. */
  static final OptionType<PartSeeds> PART_SEEDS =
      new OptionType<>(
          Form.COMMA_SEPARATED,
          OptionType::parsePartSeeds,
          PartSeeds::label,
          (first, last) -> new PartSeeds(union(first.values(), last.values())));

  static OptionType<List<String>> list(Form form) {
    return new OptionType<>(
        form,
        text -> List.of(UNQUOTED_COMMA.split(text)),
        all -> String.join(",", all),
        (first, last) -> Stream.concat(first.stream(), last.stream()).toList());
  }

  private static <T> OptionType<T> single(Function<String, T> parser, Function<T, String> printer) {
    return new OptionType<>(Form.SINGLE, parser, printer, (first, last) -> last);
  }

  private static <T> Function<String, T> numberParser(Function<String, T> parser, String expected) {
    return text -> {
      try {
        return parser.apply(text);
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException("'" + text + "' is not " + expected, e);
      }
    };
  }

  private static String formatDecimal(double number) {
    boolean isWhole = Double.isFinite(number) && number == Math.rint(number);
    return isWhole ? Long.toString((long) number) : Double.toString(number);
  }

  private static World parseWorld(String text) {
    String known = String.join(", ", Labelled.labels(World.values()));
    return Labelled.find(World.values(), text.toLowerCase(Locale.ROOT))
        .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not one of " + known));
  }

  private static <T extends Labelled> T parseLabel(String noun, T[] constants, String text) {
    return Labelled.find(constants, text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                ClosestMatch.unknownMessage(noun, text, Labelled.labels(constants))));
  }

  private static Map<String, Integer> parseNodeCounts(String text) {
    if (text.matches("[+-]?\\d{1,9}")) {
      return Map.of(NO_ROLE, Integer.valueOf(text));
    }
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (String pair : text.split(",", -1)) {
      String[] roleAndCount = pair.strip().split("=", 2);
      String role = roleAndCount[0];
      boolean hasCount = roleAndCount.length == 2 && roleAndCount[1].matches("\\d{1,9}");
      if (role.isEmpty() || !hasCount || counts.containsKey(role)) {
        throw new IllegalArgumentException(
            "'" + text + "' is not a number, or numbers by role such as coordinator=3,storage=5");
      }
      counts.put(role, Integer.valueOf(roleAndCount[1]));
    }
    return Collections.unmodifiableMap(counts);
  }

  private static Map<String, String> parsePairs(String text) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String pair : List.of(UNQUOTED_COMMA.split(text))) {
      int equalsIndex = pair.indexOf('=');
      if (equalsIndex < 0) {
        throw new IllegalArgumentException("'" + pair + "' has no value; write NAME=VALUE");
      }
      pairs.put(pair.substring(0, equalsIndex), pair.substring(equalsIndex + 1));
    }
    return pairs;
  }

  static String formatPairs(Map<String, ?> values) {
    return values.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(","));
  }

  private static PartSeeds parsePartSeeds(String text) {
    PartSeeds.Part[] parts = PartSeeds.Part.values();
    Arrays.sort(parts, Comparator.comparing(Labelled::label)); // for the error message
    Map<PartSeeds.Part, Long> seeds = new HashMap<>();
    parsePairs(text)
        .forEach(
            (part, seed) -> seeds.put(parseLabel("part", parts, part), SEED.parser().apply(seed)));
    return new PartSeeds(seeds);
  }

  private static <K, V> Map<K, V> union(Map<K, V> first, Map<K, V> last) {
    Map<K, V> all = new LinkedHashMap<>(first);
    all.putAll(last);
    return all;
  }
}
