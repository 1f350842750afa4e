package minos.invariant;

import java.util.List;
import minos.kv.Reply;
import minos.kv.StateMachine;
import minos.kv.TimestampedCommand;
import minos.raft.RaftRules;

/** Predicts replies by applying each entry to a separate state machine without planted bugs. */
public final class StateMachineModel implements StoreModel {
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
