package minos.raft.flaw;

import java.util.List;
import java.util.SortedSet;
import minos.raft.NodeId;

/** Flaws in changes of membership. */
final class MembershipFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Breaks the rule that a leader commits an entry of its term before it changes the
          // membership (Ongaro, raft-dev, 10 July 2015), so two majorities need not overlap.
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

          // Breaks the rule that membership changes run one at a time (dissertation, figure 4.1),
          // so two majorities need not overlap and two leaders can be elected.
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

          // Breaks the rule that a server uses the latest configuration in its log, committed or
          // not (§6), so old and new members can elect a leader each.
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

          // Breaks the rule that a joint configuration needs both majorities (§6), so old and new
          // members can elect a leader each.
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

          // Breaks the rule that a new server catches up before it votes (dissertation §4.2.1), so
          // the cluster can commit nothing meanwhile.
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
