package minos.store.description;

import java.util.List;
import java.util.Optional;
import minos.store.request.TextTemplate;

/**
 * What a description says about the machines of its servers.
 *
 * @param copy files and folders beside the description; empty if the file names none
 * @param install script that runs once on each machine, as root
 * @param off command that cuts the power of a machine, or resets it
 * @param on command that switches it on again
 */
public record MachineSetup(
    Optional<List<String>> copy,
    String install,
    Optional<TextTemplate> off,
    Optional<TextTemplate> on) {
  /** The placeholder for the name by which ssh knows a machine. */
  public static final String HOST = "host";
}
