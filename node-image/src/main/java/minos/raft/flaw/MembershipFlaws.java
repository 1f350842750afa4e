package minos.raft.flaw;

import java.util.List;
import java.util.SortedSet;
import minos.raft.NodeId;

/** Flaws in changes of membership; see {@link Flaw}. */
final class MembershipFlaws {
  static final List<Flaw> ALL =
      List.of(
          // A leader must commit an entry of its term before changing the membership (Ongaro,
          // raft-dev, 10 July 2015). Here majorities can be disjoint.
          new Flaw(
              "MB01",
              "A new leader changes the membership before it has committed an entry of its own"
                  + " term.",
              "Ongaro, raft-dev, 2015-07-10",
              ViolatedProperty.ELECTION_SAFETY,
              "Four servers; let two successive leaders each add or remove a server.",
              FlawVisibility.STEPS) {
            @Override
            public boolean mayChangeMembership(long commitIndex, long firstIndexOfTerm) {
              return true;
            }
          },

          // Membership changes must run one at a time (dissertation, figure 4.1). Here disjoint
          // majorities can elect two leaders.
          new Flaw(
              "MB02",
              "A leader begins a membership change before the last one is committed.",
              "Ongaro, raft-dev, 2015-07-10",
              ViolatedProperty.ELECTION_SAFETY,
              "Let two operators change the members at the same time.",
              FlawVisibility.STEPS) {
            @Override
            public boolean mayBeginChange(boolean isChangePending) {
              return true;
            }
          },

          // A server must use its latest configuration, committed or not (§6). Here old and new
          // members can each elect a leader.
          new Flaw(
              "MB03",
              "A server uses the latest committed membership instead of the latest in its log.",
              "NuRaft#67",
              ViolatedProperty.ELECTION_SAFETY,
              "Kill the leader during a membership change.",
              FlawVisibility.STEPS) {
            @Override
            public boolean usesMembershipAt(long index, long commitIndex) {
              return index <= commitIndex;
            }
          },

          // Joint consensus needs both majorities (§6). Here old and new members can each elect a
          // leader.
          new Flaw(
              "MB04",
              "During a membership change, a majority of the new voters alone decides.",
              "openraft 6c0ccaf3",
              ViolatedProperty.ELECTION_SAFETY,
              "Replace two of three servers at once while old and new are partitioned.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public List<SortedSet<NodeId>> voterGroups(
                SortedSet<NodeId> voters, SortedSet<NodeId> outgoing) {
              return List.of(voters);
            }
          },

          // A new server must catch up before it votes (dissertation §4.2.1). Here commits can
          // stall until it does.
          new Flaw(
              "MB06",
              "A new server counts as a voter before it has caught up.",
              "dissertation §4.2.1",
              ViolatedProperty.LIVENESS,
              "Add a server with an empty log to three, and kill one of the three.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean isCaughtUp(int rounds, long lastRoundNanos, long electionTimeoutNanos) {
              return true;
            }
          });

  private MembershipFlaws() {}
}
