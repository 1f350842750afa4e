package minos.app.shell;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import minos.app.shell.verb.ShellSession;
import minos.app.shell.verb.ShellWords;
import minos.app.shell.verb.Verb;
import minos.app.shell.verb.VerbResult;
import minos.app.shell.verb.Verbs;
import minos.cluster.ClusterFailed;
import minos.text.ClosestMatch;
import minos.time.Durations;

/** Runs the commands ("verbs") of {@code minos shell}, and prints each result and duration. */
record ShellInterpreter(ShellSession session, Consumer<String> out) {
  /** Runs one line and prints the result. Ignores blank lines and comments. */
  VerbResult run(String line) {
    if (line.isBlank() || line.strip().startsWith("#")) {
      return VerbResult.ok("");
    }
    long startNanos = session.nanos();
    VerbResult result;
    try {
      result = execute(ShellWords.split(line));
    } catch (IllegalArgumentException | ClusterFailed | IOException e) {
      result = new VerbResult.Failed(String.valueOf(e.getMessage()));
    } catch (IllegalStateException e) {
      boolean wasCtrlC = Thread.interrupted();
      if (!wasCtrlC) {
        throw e;
      }
      result = new VerbResult.Unknown("interrupted");
    }
    printResult(result, Durations.readable(session.nanos() - startNanos));
    return result;
  }

  private VerbResult execute(List<String> words) throws ClusterFailed, IOException {
    String name = words.getFirst();
    Verb verb =
        Verbs.named(name)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "unknown command "
                        + ShellWords.quoted(name)
                        + ClosestMatch.find(name, Verbs.allByName().keySet())
                            .map(match -> "; did you mean " + match + "?")
                            .orElse("; type help for a list")));
    List<String> arguments = words.subList(1, words.size());
    if (!verb.acceptsArgumentCount(arguments.size())) {
      throw new IllegalArgumentException("usage: " + verb.usage());
    }
    return verb.action().run(session, arguments);
  }

  private void printResult(VerbResult result, String elapsed) {
    switch (result) {
      case VerbResult.Ok(String answer, List<String> table) -> {
        table.forEach(out);
        out.accept("ok" + (answer.isEmpty() ? "" : " " + answer) + " (" + elapsed + ")");
      }
      case VerbResult.Failed(String why) -> out.accept("failed: " + why + " (" + elapsed + ")");
      case VerbResult.Unknown(String why) ->
          out.accept("UNKNOWN, it may still take effect: " + why + " (" + elapsed + ")");
      case VerbResult.Quit() -> {}
    }
  }
}
