package minos.check.search;

import java.util.BitSet;

/**
 * A state from which a search can resume without the earlier calls. The sets are indexed by call
 * number, since the next search may assign its own bits to calls differently.
 *
 * @param state the id of the object's state
 * @param settled open calls that need no further linearization before they return. One example is a
 *     write that may already have been overwritten unread; such a write may instead still take
 *     effect later
 * @param linearized calls, open or of unknown outcome, that have taken effect and cannot do so
 *     again
 */
public record ResumeState(int state, BitSet settled, BitSet linearized) {

  /** Creates a state without open calls. */
  static ResumeState quiescent(int state) {
    return new ResumeState(state, new BitSet(), new BitSet());
  }
}
