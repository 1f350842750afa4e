package minos.check.search;

import java.util.BitSet;

/**
 * A state from which a search can resume between two events, without the earlier calls. It names
 * calls, not bits of a configuration, since the next search may use other bits.
 *
 * @param state of the object, by number
 * @param settled open calls that may return: they are done, or they are writes that may have been
 *     overwritten before anybody read them, and may still be done
 * @param used calls that are done and cannot be done again: open ones, or of unknown outcome
 */
public record ResumeState(int state, BitSet settled, BitSet used) {

  /** Creates a state without open calls. */
  static ResumeState idle(int state) {
    return new ResumeState(state, new BitSet(), new BitSet());
  }
}
