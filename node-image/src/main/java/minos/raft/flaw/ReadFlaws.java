package minos.raft.flaw;

import java.util.List;
import minos.raft.Role;

/** Flaws in linearizable reads; see {@link Flaw}. */
final class ReadFlaws {
  static final List<Flaw> ALL =
      List.of(
          // A leader must contact a majority before serving reads (§8). Here a deposed leader
          // serves stale reads.
          new Flaw(
              "RD01",
              "A leader answers reads without confirming with a majority that it still leads.",
              "etcd#741 (2014), Consul 2014, jgroups-raft#208, xraft#40",
              ViolatedProperty.LINEARIZABILITY,
              "Isolate the leader together with a reader, and write through its successor.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean isConfirmedLeader(int ackCount, int quorum) {
              return true;
            }
          },

          // A new leader must commit its no-op before serving reads (§8). Here reads miss the
          // previous leader's writes.
          new Flaw(
              "RD02",
              "A new leader serves reads before it knows what is committed.",
              "etcd#7331, redisraft#18 and #22",
              ViolatedProperty.LINEARIZABILITY,
              "Kill the leader, and read at once from the next one.",
              FlawVisibility.CLIENTS,
              FlawVisibility.STEPS) {
            @Override
            public boolean mayStartRead(long commitIndex, long firstIndexOfTerm) {
              return true;
            }
          },

          // A read must wait for a new heartbeat round (dissertation §6.4). Here a deposed leader
          // serves stale reads.
          new Flaw(
              "RD04",
              "A late answer to an earlier heartbeat confirms a leader's newest read.",
              "etcd#20418 (found by Antithesis in 2025), etcd-io/raft#397",
              ViolatedProperty.LINEARIZABILITY,
              "Let a leader receive only delayed and repeated replies, and elect another.",
              FlawVisibility.CLIENTS,
              FlawVisibility.STEPS) {
            @Override
            public long roundConfirmed(long replyRound, long currentRound) {
              return currentRound;
            }
          },

          // A full majority must confirm a leader before it serves reads (§8). Here a deposed
          // leader serves stale reads.
          new Flaw(
              "RD06",
              "One server less than a majority is enough to confirm a leader before it serves"
                  + " reads.",
              "openraft d60f1e85, MicroRaft c768342, sofa-jraft#1249",
              ViolatedProperty.LINEARIZABILITY,
              "Partition five servers: the leader with one other, and the remaining three.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean isConfirmedLeader(int ackCount, int quorum) {
              return ackCount >= quorum - 1;
            }
          },

          // A read must wait until its read index is applied (dissertation §6.4). Here reads can be
          // stale.
          new Flaw(
              "RD07",
              "A read does not wait until the state machine has applied the read index.",
              "RATIS-2350, MicroRaft 8cef993",
              ViolatedProperty.LINEARIZABILITY,
              "Delay applying entries, and read.",
              FlawVisibility.CLIENTS) {
            @Override
            public long servesReadAt(long readIndex) {
              return 0;
            }
          },

          // A lease lasts election timeout / (1 + drift) (dissertation §6.4.1). Here a leader with
          // a slow clock serves stale reads.
          new Flaw(
              "RD08",
              "A leader's lease lasts for a whole election timeout, without a margin for clock"
                  + " drift.",
              "tikv#964, etcd#6005, sofa-jraft#26 and #34",
              ViolatedProperty.LINEARIZABILITY,
              "With leases: slow down the leader's clock, isolate it, write elsewhere, and read"
                  + " from it.",
              FlawVisibility.CLIENTS) {
            @Override
            public long leaseNanos(long timeoutMinNanos, double drift) {
              return timeoutMinNanos;
            }
          },

          // A leadership transfer must end the lease (dissertation §6.4.1). Here the old leader
          // serves stale reads.
          new Flaw(
              "RD10",
              "A leader keeps its lease after it has asked another server to take over.",
              "tikv#1593, openraft#1747",
              ViolatedProperty.LINEARIZABILITY,
              "With leases: transfer the leadership while clients read from the old leader.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean endsLeaseAtTransfer() {
              return false;
            }
          },

          // Timers and leases need a monotonic clock. Here a wall-clock jump lets a deposed leader
          // serve stale reads.
          new Flaw(
              "RD11",
              "Election timers and leases run on the wall clock, which can be set.",
              "MicroRaft's default clock, sofa-jraft#34",
              ViolatedProperty.LINEARIZABILITY,
              "Set a server's clock back or forward by minutes.",
              FlawVisibility.CLIENTS,
              FlawVisibility.SERVICE) {
            @Override
            public long timeNanos(long monotonicNanos, long wallNanos) {
              return wallNanos;
            }
          },

          // A follower must get a read index from the leader (dissertation §6.4). Here reads can be
          // stale.
          new Flaw(
              "RD12",
              "A follower answers reads from its own state without asking the leader.",
              "often seen in courses",
              ViolatedProperty.LINEARIZABILITY,
              "Isolate a follower, write, and read from it.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean asksLeaderBeforeItReads(Role role) {
              return false;
            }
          });

  private ReadFlaws() {}
}
