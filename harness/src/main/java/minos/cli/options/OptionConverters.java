package minos.cli.options;

import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.cluster.Latency;
import minos.cluster.World;
import minos.time.Durations;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the values of options, in all commands and in suites. */
public final class OptionConverters {
  private OptionConverters() {}

  /** Registers the converters. */
  public static CommandLine readBy(CommandLine line) {
    return line.registerConverter(Duration.class, keepingMessage(Durations::parse))
        .registerConverter(MemorySize.class, keepingMessage(MemorySize::parse))
        .registerConverter(Latency.class, keepingMessage(Latency::parse))
        .registerConverter(World.class, keepingMessage(OptionConverters::world))
        .setCaseInsensitiveEnumValuesAllowed(true);
  }

  /**
   * Returns a converter that reports the message of an exception without the name of its class,
   * which picocli would add otherwise.
   */
  private static <T> ITypeConverter<T> keepingMessage(Function<String, T> parse) {
    return text -> {
      try {
        return parse.apply(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    };
  }

  private static World world(String text) {
    return Arrays.stream(World.values())
        .filter(world -> world.label().equals(text.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'%s' is not one of %s"
                    .formatted(
                        text,
                        Arrays.stream(World.values())
                            .map(World::label)
                            .collect(Collectors.joining(", ")))));
  }
}
