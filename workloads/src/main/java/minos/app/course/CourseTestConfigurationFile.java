package minos.app.course;

import static minos.json.JsonTrees.JSON;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import minos.app.course.CourseMetric.GradeLimits;
import minos.app.course.CourseTestConfiguration.Event;
import minos.app.course.CourseTestConfiguration.Faults;
import minos.app.course.CourseTestConfiguration.Kind;
import minos.app.course.CourseTestConfiguration.Load;
import minos.app.course.CourseTestConfiguration.Tolerance;
import minos.cli.BadArguments;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;

/** Parses a test configuration of the course CS3700, and reports all errors at once. */
final class CourseTestConfigurationFile {
  private static final Set<String> KNOWN_FIELDS =
      Set.of(
          "lifetime",
          "replicas",
          "requests",
          "seed",
          "mix",
          "start_wait",
          "wait",
          "end_wait",
          "drops",
          "max_packets",
          "events",
          "tests",
          // Accepted but ignored: the course's files also have this field at the top level.
          "maximum_get_generation_fail_fraction");
  private static final double LIFETIME_SECONDS_MIN = 5;
  private static final double REPLICAS_MIN = 3;
  private static final double REPLICAS_MAX = 21;
  private static final double REQUESTS_MAX = 1_000_000;
  private static final double DAY_SECONDS = 86_400;

  private final String name;
  private final JsonNode root;
  private final List<String> errors = new ArrayList<>();

  private CourseTestConfigurationFile(String name, JsonNode root) {
    this.name = name;
    this.root = root;
  }

  /**
   * Parses a configuration.
   *
   * @param name the file or test name, for messages
   * @throws BadArguments with one line per error
   */
  static CourseTestConfiguration read(String name, String text) throws BadArguments {
    try {
      JsonNode root = JSON.readTree(text);
      BadArguments.unless(root.isObject(), name + ": must be a JSON object");
      return new CourseTestConfigurationFile(name, root).read();
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation(); // null if a limit of the parser was exceeded
      String where =
          at == null ? "" : "line %d, column %d: ".formatted(at.getLineNr(), at.getColumnNr());
      throw new BadArguments(name + ": invalid JSON: " + where + e.getOriginalMessage());
    }
  }

  private CourseTestConfiguration read() throws BadArguments {
    for (Map.Entry<String, JsonNode> field : root.properties()) {
      if (!KNOWN_FIELDS.contains(field.getKey())) {
        addError(
            field.getKey(),
            "unknown field; known fields: " + String.join(", ", new TreeSet<>(KNOWN_FIELDS)));
      }
    }
    double lifetime = requiredNumber("lifetime", LIFETIME_SECONDS_MIN, DAY_SECONDS);
    int replicas = requiredInt("replicas", REPLICAS_MIN, REPLICAS_MAX);
    int requests = requiredInt("requests", 1, REQUESTS_MAX);
    double startWait =
        root.has("wait") ? secondsOrDefault("wait", 2) : secondsOrDefault("start_wait", 5);
    double endWait = secondsOrDefault("end_wait", 2);
    JsonNode tests = root.path("tests");
    CourseTestConfiguration configuration =
        new CourseTestConfiguration(
            name,
            replicas,
            root.path("seed").asLong(0),
            new Load(requests, fractionOrDefault(root, "mix", 0.8), startWait, lifetime, endWait),
            new Faults(fractionOrDefault(root, "drops", 0), events(lifetime, replicas)),
            new Tolerance(
                fractionOrDefault(tests, "maximum_get_fail_fraction", 0.5),
                fractionOrDefault(tests, "maximum_put_fail_fraction", 0.5),
                fractionOrDefault(tests, "maximum_get_generation_fail_fraction", 0.1)),
            gradeLimits(tests.path("benchmarks")));
    BadArguments.unless(errors.isEmpty(), String.join("\n", errors));
    return configuration;
  }

  private List<Event> events(double lifetime, int replicas) {
    List<String> types =
        Stream.of(Kind.values()).map(kind -> kind.name().toLowerCase(Locale.ROOT)).toList();
    List<Event> events = new ArrayList<>();
    JsonNode array = root.path("events");
    if (!array.isMissingNode() && !array.isArray()) {
      addError("events", "must be a list of objects with type and time, not " + array);
      return List.of();
    }
    for (int i = 0; i < array.size(); i++) {
      String field = "events[" + i + "]";
      JsonNode type = array.get(i).path("type");
      JsonNode time = array.get(i).path("time");
      if (types.contains(type.asString(""))) {
        events.add(
            new Event(Kind.valueOf(type.asString("").toUpperCase(Locale.ROOT)), time.asDouble(0)));
      } else {
        addError(field + ".type", "%s is not one of %s".formatted(type, String.join(", ", types)));
      }
      if (!time.isNumber() || time.asDouble(0) < 0 || time.asDouble(0) > lifetime) {
        addError(field + ".time", "%s is not a time from 0 to %s s".formatted(time, lifetime));
      }
    }
    long kills = events.stream().filter(event -> event.kind().isKill()).count();
    long survivors = replicas - kills;
    if (2 * survivors <= replicas) {
      addError("events", "%d kills of %d replicas leave no majority".formatted(kills, replicas));
    }
    return events.stream().sorted(Comparator.comparingDouble(Event::time)).toList();
  }

  private Map<CourseMetric, GradeLimits> gradeLimits(JsonNode node) {
    Map<CourseMetric, GradeLimits> gradeLimits = new EnumMap<>(CourseMetric.class);
    for (CourseMetric metric : CourseMetric.values()) {
      JsonNode limits = node.path(metric.jsonKey());
      if (limits.isMissingNode()) {
        continue;
      }
      if (limits.isArray()
          && limits.size() == 3
          && limits.valueStream().allMatch(JsonNode::isNumber)) {
        gradeLimits.put(
            metric,
            new GradeLimits(
                limits.get(0).asDouble(0), limits.get(1).asDouble(0), limits.get(2).asDouble(0)));
      } else {
        addError(
            "tests.benchmarks." + metric.jsonKey(),
            "must be three numbers (bonus, full, partial), not " + limits);
      }
    }
    return gradeLimits;
  }

  private double requiredNumber(String field, double min, double max) {
    if (!root.has(field)) {
      addError(field, "is missing");
      return max; // a stand-in, so that parsing goes on and finds the other errors
    }
    return number(root, field, /* defaultValue= */ max, min, max);
  }

  private double secondsOrDefault(String field, double defaultValue) {
    return number(root, field, defaultValue, 0, DAY_SECONDS);
  }

  private double fractionOrDefault(JsonNode node, String field, double defaultValue) {
    return number(node, field, defaultValue, 0, 1);
  }

  private int requiredInt(String field, double min, double max) {
    double number = requiredNumber(field, min, max);
    if (number != Math.rint(number)) {
      addError(field, number + " is not a whole number");
    }
    return (int) number;
  }

  private double number(JsonNode node, String field, double defaultValue, double min, double max) {
    JsonNode value = node.path(field);
    if (value.isMissingNode()) {
      return defaultValue;
    }
    if (!value.isNumber() || value.asDouble(0) < min || value.asDouble(0) > max) {
      addError(
          field,
          "%s is not a number from %s to %s"
              .formatted(value, formatNumber(min), formatNumber(max)));
      return defaultValue;
    }
    return value.asDouble(0);
  }

  private void addError(String field, String problem) {
    errors.add(name + ": " + field + ": " + problem);
  }

  private static String formatNumber(double number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
  }
}
