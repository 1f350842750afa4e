package minos.cli.options;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.run.OptionType;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** Adds a subset of the {@link RunOptions} to a command. */
@Command
public final class RunOptionsMixin {
  private final List<RunOption<?>> options;
  private final Map<String, OptionSpec> specs = new HashMap<>();

  public RunOptionsMixin(RunOption<?>... options) {
    this(List.of(options));
  }

  public RunOptionsMixin(List<RunOption<?>> options) {
    this.options = options;
  }

  /** Called by picocli, before it adds the options of this mixin to the command. */
  @Spec
  void declare(CommandSpec mixin) {
    for (RunOption<?> option : options) {
      OptionSpec spec = spec(option);
      specs.put(option.name(), spec);
      mixin.addOption(spec);
    }
  }

  /**
   * The options that the user typed.
   *
   * @throws BadArguments if a value is out of range
   */
  public RunDescription values() throws BadArguments {
    RunDescription values = RunDescription.EMPTY;
    for (RunOption<?> option : options) {
      Object rawValue = Objects.requireNonNull(specs.get(option.name())).getValue();
      List<?> texts =
          rawValue instanceof List<?> list ? list : Stream.ofNullable(rawValue).toList();
      for (Object text : texts) {
        values = values.withParsed(option, text.toString());
      }
    }
    ResolvedRun.requireInRange(values);
    return values.withImpliedSystem();
  }

  private static OptionSpec spec(RunOption<?> option) {
    OptionSpec.Builder spec = OptionSpec.builder("--" + option.name()).description(option.help());
    if (option.type().form() == OptionType.Form.FLAG) {
      return spec.type(Boolean.class).build();
    }
    // Parse only to validate, so that picocli reports a bad value as usual; the string is kept.
    spec.paramLabel(option.placeholder())
        .type(String.class)
        .completionCandidates(CompletionCandidates.of(option))
        .converters(
            OptionConverters.withPlainErrors(text -> {
              Object unused = option.parse(text);
              return text;
            }));
    if (option.type().form() != OptionType.Form.SINGLE) {
      spec.type(List.class).auxiliaryTypes(String.class);
    }
    boolean splitsAtCommas = option.type().form() == OptionType.Form.COMMA_SEPARATED;
    return spec.splitRegex(splitsAtCommas ? "," : "").build();
  }
}
