package minos.cli.init.watch;

import static minos.cli.init.project.DescriptionText.quoted;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cli.init.project.DescriptionText;
import minos.json.JsonTrees;
import minos.secret.Masker;
import minos.secret.SecretRules;

/**
 * Writes the steps that {@code minos init} watched as the key {@code setup}.
 *
 * @param nodes the servers in the order of their nodes
 * @param nodePaths the paths of each of these
 */
record SetupDraft(
    Path project,
    KeptValueFinder values,
    WatchedRoles roles,
    List<WatchedServer> nodes,
    List<ServerPaths> nodePaths,
    PlaceholderFinder placeholders) {
  /** Matches the steps whose effect a server forgets when it stops. */
  private static final Pattern NEEDED_AFTER_RESTART = Pattern.compile("(?i)\\bun(seal|lock)\\b");

  private static final Pattern PATH =
      Pattern.compile("(?<![\\w:/.{}-])[\\w./][\\w./-]*(?![\\w:=])");

  /** Matches a key or token that has no name by which the masker would know it. */
  private static final Pattern RANDOM_WORD =
      Pattern.compile(
          "(?<![\\w+/.{-])(?=[\\w+/.-]*\\d)(?=[\\w+/.-]*[A-Za-z0-9+]{16})[\\w+/.-]{20,}=*");

  void describe(DescriptionText text, List<WatchedStep> steps, List<ExampleRequest> examples) {
    List<Integer> neededIndexes = neededIndexes(steps, examples);
    DescriptionText lines = new DescriptionText();
    Set<String> restartSteps = new LinkedHashSet<>();
    for (int index : neededIndexes) {
      WatchedStep step = steps.get(index);
      String node = "{n" + (nodes.indexOf(step.target()) + 1) + ".";
      String request = request(step);
      String entry = "- within: 20s\n" + role(step) + before(step) + request + keep(index);
      Optional<String> obstacle =
          request.contains(node)
              ? step.obstacle()
              : step.obstacle().or(() -> Optional.of("it would reach your own cluster"));
      if (obstacle.isPresent()) {
        lines.question("", "is this step needed? A run leaves it out, since " + obstacle.get());
        entry.lines().forEach(line -> lines.line("# " + line));
        continue;
      }
      lines.line(entry.stripTrailing());
      if (NEEDED_AFTER_RESTART.matcher(step.command()).find()) {
        restartSteps.add("  within: 20s\n" + role(step) + request.replace(node, "{"));
      }
    }
    for (String entry : restartSteps) {
      lines.line("- each: start", "also after each restart");
      lines.line(entry.stripTrailing());
    }
    if (!neededIndexes.isEmpty()) {
      boolean areAllLeftOut = lines.toString().lines().allMatch(it -> it.startsWith("#"));
      text.line(areAllLeftOut ? "# setup:" : "setup:", "further servers need further steps");
      text.line(lines.toString().indent(2).stripTrailing());
    }
  }

  /**
   * Goes backwards, since only the later steps show which values a step must keep. Of a step that a
   * script has repeated, the last attempt counts.
   */
  private List<Integer> neededIndexes(List<WatchedStep> steps, List<ExampleRequest> examples) {
    List<Integer> indexes = new ArrayList<>();
    Set<String> laterRequests = new HashSet<>();
    for (int i = steps.size() - 1; i >= 0; i--) {
      boolean keepsValue = !values.keptBy(i).isEmpty();
      if (keepsValue || steps.get(i).setsUp(examples)) {
        boolean isLastAttempt = laterRequests.add(request(steps.get(i)));
        if (keepsValue || isLastAttempt) {
          indexes.addFirst(i);
        }
      }
    }
    return indexes;
  }

  private String role(WatchedStep step) {
    return roles.roles().size() == 1 ? "" : "  role: " + roles.roleOf(step.target()).name() + "\n";
  }

  /** Names the first role that was started only after the step. */
  private String before(WatchedStep step) {
    return roles.inStartOrder().stream()
        .filter(role ->
            step.laterServers().containsAll(role.servers())
                && !role.servers().contains(step.target()))
        .findFirst()
        .map(role -> "  before: " + role.name() + "\n")
        .orElse("");
  }

  private String keep(int stepIndex) {
    Map<String, String> locators = values.keptBy(stepIndex);
    return locators.isEmpty() ? "" : "  keep: " + JsonTrees.toTree(locators) + "\n";
  }

  private String request(WatchedStep step) {
    DescriptionText lines = new DescriptionText();
    if (step.request().isPresent()) {
      CurlCommand request = step.request().get();
      request
          .withText(withValues(request.text()))
          .writeTo(lines, /* indent= */ "  ", "127.0.0.1:" + request.port());
    } else {
      lines.line("  command: " + quoted(withNodePaths(withValues(step.command()))));
    }
    return placeholders.replacePorts(lines.toString());
  }

  private String withValues(String text) {
    String replaced = values.replaceIn(text);
    RANDOM_WORD
        .matcher(replaced)
        .results()
        .filter(it -> !project.resolve(it.group()).toFile().exists())
        .forEach(it -> Masker.learn(SecretRules.inReference("key", it.group())));
    return replaced;
  }

  /**
   * Points a client that reads a server's own files, such as its configuration, at those of the
   * run.
   */
  private String withNodePaths(String command) {
    return PATH.matcher(command)
        .replaceAll(word -> {
          Path file = project.resolve(word.group()).normalize();
          for (int i = 0; i < nodes.size() && file.toFile().exists(); i++) {
            Optional<String> placeholder = nodePaths.get(i).placeholderOfNamed(file);
            if (placeholder.isPresent()) {
              return Matcher.quoteReplacement(
                  placeholder.get().replace("{data}", "{n" + (i + 1) + ".data}"));
            }
          }
          return Matcher.quoteReplacement(word.group());
        });
  }
}
