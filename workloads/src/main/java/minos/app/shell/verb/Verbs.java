package minos.app.shell.verb;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All commands ("verbs") of the shell. */
public final class Verbs {
  private static final List<Verb> OBJECT_VERBS = ObjectVerbs.all();
  private static final List<Verb> SERVER_VERBS =
      Stream.of(ClusterVerbs.all(), MemberVerbs.all(), List.of(WatchVerb.verb()))
          .flatMap(List::stream)
          .toList();
  private static final List<Verb> SHELL_VERBS =
      List.of(
          Verb.of("help [COMMAND]", "show this list, or help for one command", Verbs::help),
          Verb.of("quit", "end the shell and stop the cluster that it started", Verbs::quit),
          Verb.of("exit", "same as quit", Verbs::quit));
  private static final Map<String, Verb> BY_NAME = buildIndex();

  private Verbs() {}

  /** All commands by name, in lowercase. */
  public static Map<String, Verb> allByName() {
    return BY_NAME;
  }

  /** Finds a command by its name, ignoring case. */
  public static Optional<Verb> named(String name) {
    return Optional.ofNullable(BY_NAME.get(name.toLowerCase(Locale.ROOT)));
  }

  private static Map<String, Verb> buildIndex() {
    Map<String, Verb> verbs = new TreeMap<>();
    for (List<Verb> group : List.of(OBJECT_VERBS, SERVER_VERBS, SHELL_VERBS)) {
      group.forEach(verb -> verbs.put(verb.name(), verb));
    }
    return verbs;
  }

  private static VerbResult help(ShellSession session, List<String> arguments) {
    if (!arguments.isEmpty()) {
      return named(arguments.getFirst())
          .<VerbResult>map(verb -> new VerbResult.Ok("", List.of(verb.usage(), "  " + verb.help())))
          .orElseGet(() ->
              new VerbResult.Failed("unknown command " + ShellWords.quoted(arguments.getFirst())));
    }
    List<String> lines = new ArrayList<>();
    appendHelp("objects", OBJECT_VERBS, lines);
    appendHelp("servers", SERVER_VERBS, lines);
    appendHelp("shell", SHELL_VERBS, lines);
    return new VerbResult.Ok("", lines);
  }

  private static void appendHelp(String heading, List<Verb> verbs, List<String> lines) {
    lines.add(heading);
    verbs.forEach(verb -> lines.add("  %-24s %s".formatted(verb.usage(), verb.help())));
  }

  private static VerbResult quit(ShellSession session, List<String> arguments) {
    return new VerbResult.Quit();
  }
}
