package minos.store.description;

import java.util.Optional;
import minos.store.request.TextTemplate;

/**
 * A fault that a store description defines by shell commands, which run for one server.
 *
 * @param command injects the fault
 * @param proof succeeds as soon as the fault has taken effect; empty if the exit code of the
 *     command is proof enough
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
