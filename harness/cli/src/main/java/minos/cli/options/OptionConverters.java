package minos.cli.options;

import java.time.Duration;
import java.util.function.Function;
import minos.cluster.Latency;
import minos.run.MemorySize;
import minos.time.Durations;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the values of options in all commands. */
public final class OptionConverters {
  private OptionConverters() {}

  /** Registers the converters. */
  public static CommandLine register(CommandLine line) {
    return line.registerConverter(Duration.class, withPlainErrors(Durations::parse))
        .registerConverter(MemorySize.class, withPlainErrors(MemorySize::parse))
        .registerConverter(Latency.class, withPlainErrors(Latency::parse))
        .setCaseInsensitiveEnumValuesAllowed(true);
  }

  /** Returns a converter whose errors omit the exception class name that picocli would add. */
  static <T> ITypeConverter<T> withPlainErrors(Function<String, T> parse) {
    return text -> {
      try {
        return parse.apply(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    };
  }
}
