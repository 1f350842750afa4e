package minos.invariant;

import java.util.List;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.TimestampedCommand;
import minos.raft.RaftRules;

/** Predicts the store's replies to committed commands. */
public interface StoreModel {
  /** Applies a command and returns the expected reply. */
  Reply apply(long index, TimestampedCommand command);

  /** The expected digest of the state after the last command; 0 if unknown. */
  long digest();

  /** Predicts replies by applying each entry to a separate state machine without planted bugs. */
  public static final class StateMachineModel implements StoreModel {
    private final StateMachine machine = new StateMachine(RaftRules.OF_THE_PAPER);

    @Override
    public Reply apply(long index, TimestampedCommand command) {
      machine.advanceTimeTo(command.timeNanos());
      Reply reply = machine.apply(index, command.command());
      List<Long> ignored = machine.drainExpiredSessions(); // undrained ids would pile up
      return reply;
    }

    @Override
    public long digest() {
      return machine.digest();
    }
  }
}
