package minos.ssh;

import java.util.Optional;
import minos.local.LocalProgram;

/**
 * Commands of the user that switch a machine off and on; they run on this machine.
 *
 * @param on empty if the machine returns by itself, as after a reset
 */
public record PowerSwitch(LocalProgram off, Optional<LocalProgram> on) {}
