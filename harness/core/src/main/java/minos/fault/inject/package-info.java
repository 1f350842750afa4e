/** Injects faults, proves them and heals them. Read {@link minos.fault.inject.Nemesis} first. */
@NullMarked
package minos.fault.inject;

import org.jspecify.annotations.NullMarked;
