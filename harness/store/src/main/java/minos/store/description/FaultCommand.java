package minos.store.description;

import java.util.Optional;
import minos.store.request.TextTemplate;

/**
 * A custom fault, defined by shell commands that target one server.
 *
 * @param command injects the fault
 * @param proof succeeds once the fault has taken effect; if empty, the command's exit code suffices
 * @param heal ends the fault; empty if it ends by itself
 * @param mayCrashServer whether the fault may make the server exit
 */
public record FaultCommand(
    TextTemplate command,
    Optional<TextTemplate> proof,
    Optional<TextTemplate> heal,
    boolean mayCrashServer) {

  /** A description for lists and help. */
  public String summary() {
    return "runs " + command.text();
  }
}
