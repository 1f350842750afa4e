package minos.store.description;

import java.util.List;
import java.util.Optional;
import minos.store.request.TextTemplate;

/**
 * The settings for the servers' machines.
 *
 * @param filesToCopy the files and folders to copy, relative to the description; empty if unset
 * @param install a script that runs once on each machine, as root
 * @param powerOff a command that cuts the power of a machine, or resets it
 * @param powerOn a command that switches the machine on again
 */
public record MachineSetup(
    Optional<List<String>> filesToCopy,
    String install,
    Optional<TextTemplate> powerOff,
    Optional<TextTemplate> powerOn) {
  /** The placeholder for a machine's ssh host name. */
  public static final String HOST = "host";
}
