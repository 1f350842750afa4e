package minos.raft.flaw;

import java.util.List;
import minos.raft.NodeId;
import minos.raft.Payload;

/** Flaws in the execution of commands. */
final class StateMachineFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Breaks the rule that all servers execute the same commands with the same result (§2),
          // so their states differ.
          new Flaw(
              "SM01",
              "Servers execute the same command differently, depending on their names.",
              "nomad#13725, cosmos-sdk#2264",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Write, change the leader, and read.",
              FlawVisibility.STEPS,
              FlawVisibility.DISKS,
              FlawVisibility.CLIENTS) {
            @Override
            public Payload executedAs(Payload command, NodeId server) {
              byte[] bytes = command.bytes().clone();
              int last = bytes.length - 1;
              boolean isDigit = last >= 0 && bytes[last] >= '0' && bytes[last] <= '9';
              if (isDigit && server.name().hashCode() % 2 == 0) {
                bytes[last] ^= 1;
              }
              return new Payload(bytes);
            }
          },

          // Breaks the rule that all servers apply the same commands in the same order (§5.4.3): a
          // server skips a committed command that it cannot decode, so its state diverges.
          new Flaw(
              "SM02",
              "A server skips a committed command that it cannot decode.",
              "sofa-jraft#1246",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Damage a command on one server's disk, or commit one that only some servers can"
                  + " decode.",
              FlawVisibility.SCENE) {
            @Override
            public boolean stopsAtUndecodable() {
              return false;
            }
          });

  private StateMachineFlaws() {}
}
