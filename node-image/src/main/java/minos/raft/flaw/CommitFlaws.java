package minos.raft.flaw;

import java.util.List;

/** Flaws in committing and applying entries; see {@link Flaw}. */
final class CommitFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Only current-term entries may be committed by counting replicas (§5.4.2). Here a later
          // leader can overwrite committed entries.
          new Flaw(
              "CM01",
              "A leader commits entries of earlier terms by counting replicas.",
              "figure 8 of the paper; logcabin#44, PySyncObj#169, async-raft#108",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Five servers; leaders crash in turn before their own entries are replicated, as in"
                  + " figure 8.",
              FlawVisibility.STEPS) {
            @Override
            public boolean mayCommitByCounting(long entryTerm, long leaderTerm) {
              return true;
            }
          },

          // A leader may count itself only once its write is durable (dissertation §10.2.1). Here
          // an entry commits with one copy fewer than a majority.
          new Flaw(
              "CM03",
              "A leader counts its own copy of an entry before it is on disk.",
              "etcd#14370 and #14394, openraft a9f696a9",
              ViolatedProperty.DURABILITY,
              "Slow down one follower, and cut the leader's power right after it has answered.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public long ownMatch(long durableIndex, long lastIndex) {
              return lastIndex;
            }
          },

          // A leader counts once toward a majority (§5.3). Here an entry commits with one copy
          // fewer than a majority.
          new Flaw(
              "CM04",
              "A leader counts itself twice in a majority.",
              "openraft beb0302b",
              ViolatedProperty.DURABILITY,
              "Isolate the leader together with its clients, and heal.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public int timesLeaderCounts() {
              return 2;
            }
          },

          // Learners "are not considered for majorities" (§6). Here entries commit without a
          // majority of voters.
          new Flaw(
              "CM05",
              "Learners count in majorities.",
              "MicroRaft c768342, openraft d882e743",
              ViolatedProperty.DURABILITY,
              "Three voters and two learners: isolate the leader and the learners from the other"
                  + " voters.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean countsLearners() {
              return true;
            }
          },

          // A command must be applied before it is answered (§5.3). Here a deposed leader
          // acknowledges commands that may be lost.
          new Flaw(
              "CM07",
              "A deposed leader reports its pending commands as successful.",
              "often seen in courses; cf. CL07",
              ViolatedProperty.DURABILITY,
              "Isolate the leader with its clients, elect another, and heal.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean reportsSuccessWhenDeposed() {
              return true;
            }
          },

          // Only committed entries may be applied (figure 2). Here clients see changes that are
          // later undone.
          new Flaw(
              "CM08",
              "A server applies log entries before they are committed.",
              "NuRaft#57 (5214005)",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Isolate the leader together with its clients.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public long appliesUpTo(long commitIndex, long lastIndex) {
              return lastIndex;
            }
          },

          // A leader must commit any index that a majority holds (figure 2). Here it checks only
          // its last index, so steady writes stall commits.
          new Flaw(
              "CM10",
              "A leader commits only when a majority has its last entry, not when it has an"
                  + " earlier one.",
              "RaftOS PR#30 (SandTable)",
              ViolatedProperty.LIVENESS,
              "Write faster than the followers acknowledge, or let a majority lag behind the"
                  + " leader.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean mayCommitUpTo(long majorityIndex, long lastIndex) {
              return majorityIndex == lastIndex;
            }
          });

  private CommitFlaws() {}
}
