package minos.run;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.check.Limits;
import minos.cluster.StoreChoices;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;

/**
 * The values of those {@link RunOptions} that somebody has chosen: on the command line, in a suite,
 * in a JUnit annotation or in {@code run.json}. Immutable.
 */
public final class RunDescription {
  public static final RunDescription EMPTY = new RunDescription(Map.of());

  /** By the name of the option, and of its type. */
  private final Map<String, Object> values;

  private RunDescription(Map<String, Object> values) {
    this.values = values;
  }

  /** The options that give this test. */
  public static RunDescription of(Test test) {
    Map<String, Object> values = new HashMap<>();
    for (RunOption<?> option : RunOptions.all()) {
      option.inTest().apply(test).ifPresent(value -> values.put(option.name(), value));
    }
    return new RunDescription(values);
  }

  /**
   * Parses options that are text by name, as in a suite. Other names are ignored.
   *
   * @throws IllegalArgumentException with the option and what was expected
   */
  public static RunDescription parse(Map<String, String> texts) {
    RunDescription all = EMPTY;
    for (RunOption<?> option : RunOptions.all()) {
      String text = texts.get(option.name());
      all = text == null ? all : all.withText(option, text);
    }
    return all.withImpliedSystem();
  }

  /** A program that is a YAML file is a store description, which the system {@code exec} runs. */
  public RunDescription withImpliedSystem() {
    boolean isDescription = get(RunOptions.PROGRAM).matches("(?i).*\\.ya?ml'?");
    return isDescription ? withDefault(RunOptions.SYSTEM, "exec") : this;
  }

  public boolean has(RunOption<?> option) {
    return values.containsKey(option.name());
  }

  /** The chosen value. */
  @SuppressWarnings("unchecked") // Only an option's own values are stored under its name.
  public <T> Optional<T> find(RunOption<T> option) {
    return Optional.ofNullable((T) values.get(option.name()));
  }

  /** The chosen value, or the default, which the option must have then. */
  public <T> T get(RunOption<T> option) {
    return find(option)
        .or(option::defaultValue)
        .orElseThrow(() -> new IllegalArgumentException("'" + option.name() + "' is missing"));
  }

  /** The chosen value as text; empty if there is none. */
  public <T> Optional<String> text(RunOption<T> option) {
    return find(option).map(option::print);
  }

  /** Whether the option has its default value, or none; so that it can be left out. */
  public <T> boolean isDefault(RunOption<T> option) {
    String usual = option.defaultValue().map(option::print).orElse("");
    return text(option).orElse(usual).equals(usual);
  }

  public <T> RunDescription with(RunOption<T> option, T value) {
    Map<String, Object> changed = new HashMap<>(values);
    changed.put(option.name(), value);
    return new RunDescription(changed);
  }

  /**
   * A copy with a value that is parsed, and added to earlier ones if the option takes several.
   *
   * @throws IllegalArgumentException with the option and what was expected
   */
  public <T> RunDescription withText(RunOption<T> option, String text) {
    try {
      T value = option.parse(text);
      return with(
          option, find(option).map(old -> option.type().merger().apply(old, value)).orElse(value));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Invalid value for option '--%s': %s".formatted(option.name(), e.getMessage()), e);
    }
  }

  /** A copy with this value, unless another was chosen. */
  public <T> RunDescription withDefault(RunOption<T> option, T value) {
    return has(option) ? this : with(option, value);
  }

  /** A copy that names the value of an option, even if that is its default. */
  public <T> RunDescription withItsDefault(RunOption<T> option) {
    return with(option, get(option));
  }

  /** A copy with the values of another description for all options that have none here. */
  public RunDescription withDefaults(RunDescription defaults) {
    Map<String, Object> all = new HashMap<>(defaults.values);
    all.putAll(values);
    return new RunDescription(all);
  }

  /** A copy with further pairs, such as settings, where no value was chosen for their names. */
  public RunDescription withDefaultPairs(
      RunOption<Map<String, String>> option, Map<String, String> pairs) {
    return with(option, option.type().merger().apply(pairs, get(option)));
  }

  public RunDescription without(RunOption<?>... options) {
    Map<String, Object> rest = new HashMap<>(values);
    Stream.of(options).map(RunOption::name).forEach(rest::remove);
    return new RunDescription(rest);
  }

  /** The chosen values as text by name, in the order of {@link RunOptions}. */
  public SequencedMap<String, String> texts() {
    SequencedMap<String, String> texts = new LinkedHashMap<>();
    RunOptions.all().forEach(option -> text(option).ifPresent(it -> texts.put(option.name(), it)));
    return texts;
  }

  /** The first value that is out of range, in one line: {@code --keys 0: must be at least 1}. */
  public Optional<String> outOfRange() {
    return RunOptions.all().stream().flatMap(option -> outOfRange(option).stream()).findFirst();
  }

  private <T> Optional<String> outOfRange(RunOption<T> option) {
    return find(option)
        .flatMap(option.limit())
        .map(be -> "--%s %s: must be %s".formatted(option.name(), option.print(get(option)), be));
  }

  /** The world that was chosen, by {@code in} or by {@code hosts}. */
  public Optional<World> world() {
    return find(RunOptions.IN).or(() -> find(RunOptions.HOSTS).map(hosts -> World.SSH));
  }

  public StoreChoices storeChoices() {
    return new StoreChoices(
        new TreeMap<>(get(RunOptions.VAR)), find(RunOptions.NODES).orElse(Map.of()));
  }

  public FaultTiming faultTiming() {
    return new FaultTiming(get(RunOptions.FAULT_SCHEDULE), find(RunOptions.FAULT_INTERVAL));
  }

  public Limits limits() {
    return new Limits(get(RunOptions.CHECK_BUDGET), get(RunOptions.CHECK_MEMORY).bytes());
  }
}
