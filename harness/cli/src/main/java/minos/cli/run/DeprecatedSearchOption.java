package minos.cli.run;

import java.util.List;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.text.ClosestMatch;
import picocli.CommandLine.Option;

/**
 * The option {@code --search}, kept because users' scripts may still pass it. Runs are always
 * chosen at random.
 */
final class DeprecatedSearchOption {
  private static final List<String> VALID_VALUES = List.of("random", "feedback");

  @Option(
      names = "--search",
      paramLabel = "random|feedback",
      hidden = true,
      description = "Deprecated; has no effect.")
  private String search = "random";

  void validate(Console console) throws BadArguments {
    BadArguments.unless(
        VALID_VALUES.contains(search),
        ClosestMatch.unknownMessage("--search", search, VALID_VALUES));
    if (search.equals("feedback")) {
      console.complain(
          "warning: --search feedback is deprecated, and runs are chosen at random; drop it");
    }
  }
}
