package minos.check.search;

import java.util.BitSet;

/**
 * A state from which a search can resume between two events, without the earlier calls. It names
 * calls, not bits of a configuration, since the next search may use other bits.
 *
 * @param state the number of the object's state
 * @param settled open calls that may return. Each is either linearized, or a write that may have
 *     been overwritten unread and may also still take effect
 * @param linearized open calls and calls of unknown outcome that are linearized, and cannot take
 *     effect again
 */
public record ResumeState(int state, BitSet settled, BitSet linearized) {

  /** Creates a state without open calls. */
  static ResumeState quiescent(int state) {
    return new ResumeState(state, new BitSet(), new BitSet());
  }
}
