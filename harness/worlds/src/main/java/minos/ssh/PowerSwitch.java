package minos.ssh;

import java.util.Optional;
import minos.local.LocalProgram;

/**
 * User-defined commands that switch a machine off and on; they run locally.
 *
 * @param on empty if the machine reboots by itself, as after a reset
 */
public record PowerSwitch(LocalProgram off, Optional<LocalProgram> on) {}
