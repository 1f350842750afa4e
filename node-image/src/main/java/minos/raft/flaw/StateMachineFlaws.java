package minos.raft.flaw;

import java.util.List;
import minos.raft.NodeId;
import minos.raft.Payload;

/** Flaws in the execution of commands; see {@link Flaw}. */
final class StateMachineFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Commands must give the same result on all servers (§2). Here their states diverge.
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
              boolean isAffectedServer = server.name().hashCode() % 2 == 0; // about half of them
              if (isDigit && isAffectedServer) {
                bytes[last] ^= 1; // swaps the digits 0 and 1, 2 and 3, and so on
              }
              return new Payload(bytes);
            }
          },

          // All servers must apply the same commands in order (§5.4.3). Here a server skips an
          // undecodable command and diverges.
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
