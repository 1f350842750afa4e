package minos.app.shell.verb;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import minos.cluster.ClusterFailed;

/**
 * A shell command.
 *
 * @param parameters in usage syntax: {@code NAME} is required, {@code [NAME]} is optional, {@code
 *     NAME...} and {@code [NAME...]} are variadic, and {@code a|b} is a choice
 * @param help one line
 */
public record Verb(String name, List<String> parameters, String help, Action action) {
  /** The code that executes a command. */
  public interface Action {
    /**
     * Executes the command.
     *
     * @param arguments the arguments, whose number is already checked
     * @throws ClusterFailed with a one-line message, if the command had no effect
     * @throws IOException if a server does not answer
     * @throws IllegalArgumentException with a one-line message, if an argument is invalid
     */
    VerbResult run(ShellSession session, List<String> arguments) throws ClusterFailed, IOException;
  }

  /**
   * Creates a command.
   *
   * @param usage the name and the parameters, such as {@code put KEY VALUE}
   */
  static Verb of(String usage, String help, Action action) {
    List<String> words = List.of(usage.split(" "));
    return new Verb(words.getFirst(), words.subList(1, words.size()), help, action);
  }

  /** The name and the parameters, as the help shows them. */
  public String usage() {
    return parameters.isEmpty() ? name : name + " " + String.join(" ", parameters);
  }

  /** Whether the command accepts this number of arguments. */
  public boolean acceptsArgumentCount(int count) {
    long requiredCount =
        parameters.stream().filter(parameter -> !parameter.startsWith("[")).count();
    return count >= requiredCount && (isVariadic() || count <= parameters.size());
  }

  /**
   * The name of the parameter at a position, without brackets and dots; empty if there is none.
   *
   * @param position starts at 1
   */
  public Optional<String> parameter(int position) {
    if (position > parameters.size() && !isVariadic()) {
      return Optional.empty();
    }
    String parameter = parameters.get(Math.min(position, parameters.size()) - 1);
    return Optional.of(parameter.replaceAll("[\\[\\].]", ""));
  }

  private boolean isVariadic() {
    return !parameters.isEmpty()
        && (parameters.getLast().endsWith("...") || parameters.getLast().endsWith("...]"));
  }
}
