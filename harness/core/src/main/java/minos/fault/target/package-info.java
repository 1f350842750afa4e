/**
 * Chooses the nodes and links that a fault hits. Read {@link minos.fault.target.FaultTarget} first.
 */
@NullMarked
package minos.fault.target;

import org.jspecify.annotations.NullMarked;
