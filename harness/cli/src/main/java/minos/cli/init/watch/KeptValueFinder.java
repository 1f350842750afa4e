package minos.cli.init.watch;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.json.JsonTrees;
import minos.local.LocalProgram;
import minos.secret.Masker;
import minos.secret.SecretRules;
import minos.store.request.RequestDescription.ValueLocator;
import minos.store.request.TextTemplate;

/**
 * Finds the values, such as keys and tokens, that one step has printed and that later steps or the
 * user's examples contain. So it does not matter how the script has passed them on.
 */
final class KeptValueFinder {
  /** A word that a store may have made up: long, and more than letters. */
  private static final Pattern GENERATED_WORD =
      Pattern.compile(
          "(?<![\\w+/.-])(?=[\\w+/.-]*[A-Za-z])(?=[\\w+/.-]*(\\d|[a-z][A-Z]))[\\w+/][\\w+/.-]{6,}[\\w+/-]={0,2}");

  private static final Pattern COMMAND_SUBSTITUTION = Pattern.compile("\\$\\([^()]*\\)");

  /** The values in the order in which they were first printed. */
  private final Map<String, Source> sources = new LinkedHashMap<>();

  /** The names of the values that are used. */
  private final Map<String, String> namesByValue = new LinkedHashMap<>();

  /** Where a value was printed; the locator is as in the key {@code keep}. */
  private record Source(int stepIndex, String locator) {}

  KeptValueFinder(List<WatchedStep> steps, List<WatchedServer> servers) {
    // What the user has given to the store is no news when the store prints it.
    StringBuilder given = new StringBuilder();
    servers.forEach(
        it -> given.append(it.commandLine()).append(it.variables()).append(it.settingsRead()));
    for (int i = 0; i < steps.size(); i++) {
      WatchedStep step = steps.get(i);
      int stepIndex = i;
      given.append(step.command());
      for (MatchResult word : GENERATED_WORD.matcher(step.output()).results().toList()) {
        if (given.indexOf(word.group()) < 0) {
          locate(word, step.output())
              .ifPresent(it -> sources.putIfAbsent(word.group(), new Source(stepIndex, it)));
        }
      }
    }
  }

  /** A JSON pointer, or the text around the word; empty if neither would find it again. */
  private static Optional<String> locate(MatchResult word, String output) {
    String before = output.substring(output.lastIndexOf('\n', word.start()) + 1, word.start());
    String label =
        List.of(GENERATED_WORD.split(before, -1)).getLast().replaceAll("^ +| +(?= $)", "");
    String nextCharacter = output.substring(word.end()).replaceFirst("(?s)^( *\\S)?.*", "$1");
    String surroundings = label + ValueLocator.VALUE + nextCharacter;
    return JsonTrees.tryParse(output)
        .flatMap(json -> AnswerRules.pointerTo(json, Map.of(word.group(), "")))
        .filter(pointer -> !pointer.isEmpty())
        .or(() -> Optional.of(surroundings))
        .filter(it ->
            new ValueLocator(new TextTemplate(it), /* base64= */ false)
                .findString(output)
                .equals(Optional.of(word.group())));
  }

  /** Replaces each {@code $(cat token)} of an example that gives a printed value by that value. */
  String expand(String example, Path project) {
    return COMMAND_SUBSTITUTION
        .matcher(example)
        .replaceAll(match -> {
          List<String> argv = List.of("bash", "-c", "echo \"" + match.group() + "\"");
          String value =
              new LocalProgram(argv, project, Map.of())
                  .run(WatchedCluster.QUIET_PERIOD)
                  .output()
                  .strip();
          return Matcher.quoteReplacement(replaceIn(value).equals(value) ? match.group() : value);
        });
  }

  /** Replaces the printed values by placeholders. From then on they are kept, and masked. */
  String replaceIn(String text) {
    String replaced = text;
    for (String value :
        sources.keySet().stream()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList()) {
      if (replaced.contains(value)) {
        replaced = replaced.replace(value, "{kept." + nameOf(value) + "}");
      }
    }
    return replaced;
  }

  private String nameOf(String value) {
    if (!namesByValue.containsKey(value)) {
      String label =
          Objects.requireNonNull(sources.get(value)).locator().replace(ValueLocator.VALUE, "");
      String words =
          label
              .toLowerCase(Locale.ROOT)
              .replaceAll("[^a-z0-9]+", "-")
              .replaceAll("^[^a-z]+|-$", "");
      String base = words.isEmpty() ? "value" : words;
      String name = base;
      for (int number = 2; namesByValue.containsValue(name); number++) {
        name = base + "-" + number;
      }
      namesByValue.put(value, name);
      Masker.learn(SecretRules.inKeptValue(name, value));
    }
    return Objects.requireNonNull(namesByValue.get(value));
  }

  /** The locators of the values of a step that have been replaced so far, by name. */
  Map<String, String> keptBy(int stepIndex) {
    Map<String, String> locators = new LinkedHashMap<>();
    sources.forEach((value, source) -> {
      if (source.stepIndex() == stepIndex && namesByValue.containsKey(value)) {
        locators.put(nameOf(value), source.locator());
      }
    });
    return locators;
  }
}
