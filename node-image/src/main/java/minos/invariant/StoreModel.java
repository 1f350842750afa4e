package minos.invariant;

import minos.kv.Reply;
import minos.kv.TimestampedCommand;

/** Predicts the store's replies to committed commands. */
public interface StoreModel {
  /** Applies a command and returns the expected reply. */
  Reply apply(long index, TimestampedCommand command);

  /** The expected digest of the state after the last command; 0 if unknown. */
  long digest();
}
