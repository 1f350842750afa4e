package minos.app.shell;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import minos.app.shell.cluster.ShellCluster;
import minos.app.shell.verb.ShellSession;
import minos.app.shell.verb.ShellWords;
import minos.app.shell.verb.Verbs;
import minos.raft.NodeId;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/**
 * Completes what the user types in the shell: commands, nodes, and names of objects that were used
 * before.
 */
record ShellCompleter(ShellSession session, ShellCluster cluster) implements Completer {
  @Override
  public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
    completions(line.words().subList(0, line.wordIndex()))
        .forEach(word -> candidates.add(new Candidate(ShellWords.quotedIfNeeded(word))));
  }

  /** Returns the possible next words. */
  Collection<String> completions(List<String> priorWords) {
    if (priorWords.isEmpty()) {
      return Verbs.allByName().keySet();
    }
    return Verbs.named(priorWords.getFirst())
        .flatMap(verb -> verb.parameter(priorWords.size()))
        .map(this::candidates)
        .orElse(List.of());
  }

  /**
   * The possible values of a parameter as a command's usage names it, such as {@code NODE}. The
   * values of {@code a|b} are a and b.
   */
  private Collection<String> candidates(String parameter) {
    return switch (parameter) {
      case "NODE" ->
          new TreeSet<>(cluster.addresses().keySet().stream().map(NodeId::name).toList());
      case "COMMAND" -> Verbs.allByName().keySet();
      case "KEY", "COUNTER", "SET", "LIST", "LOCK", "LABEL", "QID" -> session.objectNames();
      default -> parameter.contains("|") ? List.of(parameter.split("\\|", -1)) : List.of();
    };
  }
}
