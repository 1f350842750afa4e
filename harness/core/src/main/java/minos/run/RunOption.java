package minos.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The declaration of an option of a run. {@link RunOptions} has them all.
 *
 * @param name without dashes, as in a suite
 * @param label stands for the value in the help
 * @param defaultValue unless the system has another
 * @param inTest gets the value that a test has; empty if the option is no part of it
 * @param limit says what a value must be, if it is out of range
 */
public record RunOption<T>(
    String name,
    OptionType<T> type,
    String label,
    String help,
    Optional<T> defaultValue,
    Function<Test, Optional<T>> inTest,
    Function<T, Optional<String>> limit) {

  static <T> RunOption<T> of(String name, OptionType<T> type, String label) {
    return new RunOption<>(
        name,
        type,
        label,
        "",
        Optional.empty(),
        test -> Optional.empty(),
        value -> Optional.empty());
  }

  /** A copy with this help, in which {@code {default}} stands for the default value. */
  public RunOption<T> help(String text) {
    String filled = text.replace("{default}", defaultValue.map(this::print).orElse(""));
    return new RunOption<>(name, type, label, filled, defaultValue, inTest, limit);
  }

  RunOption<T> byDefault(T value) {
    return new RunOption<>(name, type, label, help, Optional.of(value), inTest, limit);
  }

  RunOption<T> storedIn(Function<Test, T> getter) {
    return optionalIn(getter.andThen(Optional::of));
  }

  RunOption<T> optionalIn(Function<Test, Optional<T>> getter) {
    return new RunOption<>(name, type, label, help, defaultValue, getter, limit);
  }

  /**
   * @param be follows "must be"
   */
  RunOption<T> mustBe(Predicate<T> holds, String be) {
    Function<T, Optional<String>> both =
        value ->
            limit.apply(value).or(() -> holds.test(value) ? Optional.empty() : Optional.of(be));
    return new RunOption<>(name, type, label, help, defaultValue, inTest, both);
  }

  /**
   * @throws IllegalArgumentException with what was expected
   */
  public T parse(String text) {
    return type.parser().apply(text);
  }

  public String print(T value) {
    return type.printer().apply(value);
  }

  /** The words of a command line for a value, which is text as in a suite. */
  public List<String> arguments(String text) {
    String option = "--" + name;
    return switch (type.form()) {
      case SINGLE, COMMA_SEPARATED -> List.of(option, text);
      case FLAG -> Boolean.parseBoolean(text) ? List.of(option) : List.of();
      case REPEATED ->
          Stream.of(text.split(",", -1)).flatMap(each -> Stream.of(option, each)).toList();
    };
  }
}
