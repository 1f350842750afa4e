/** Which objects the final reads of a run must read back, how, and at which nodes. */
@NullMarked
package minos.run.readback;

import org.jspecify.annotations.NullMarked;
