package minos.check.search;

import java.util.BitSet;

/**
 * A state from which a search can resume without the earlier calls. Uses call numbers, since the
 * next search may have a different bit layout.
 *
 * @param state the id of the object's state
 * @param settled open calls that may return without being linearized later. These include a write
 *     that another write could have overwritten before anyone read it; such a write can also still
 *     take effect
 * @param linearized open or crashed calls that have taken effect and cannot do so again
 */
public record ResumeState(int state, BitSet settled, BitSet linearized) {

  /** Creates a state without open calls. */
  static ResumeState quiescent(int state) {
    return new ResumeState(state, new BitSet(), new BitSet());
  }
}
