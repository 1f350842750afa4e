/**
 * Disks that are slow, fail or crash on command, for faults and the simulation. Read {@link
 * minos.node.sabotage.SabotagedDisk} first.
 */
@NullMarked
package minos.node.sabotage;

import org.jspecify.annotations.NullMarked;
