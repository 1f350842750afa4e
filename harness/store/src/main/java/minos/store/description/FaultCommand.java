package minos.store.description;

import java.util.Optional;
import minos.store.request.TextTemplate;

/**
 * A fault that a store description defines by shell commands, which run for one server.
 *
 * @param command injects it
 * @param proof succeeds as soon as the fault has taken effect; empty if the exit code of the
 *     command proves it
 * @param heal ends it; empty if it ends by itself
 * @param crashes whether the server may exit because of it
 */
public record FaultCommand(
    TextTemplate command,
    Optional<TextTemplate> proof,
    Optional<TextTemplate> heal,
    boolean crashes) {

  /** A description for lists and help. */
  public String summary() {
    return "runs " + command.text();
  }
}
