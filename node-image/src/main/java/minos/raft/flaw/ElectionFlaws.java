package minos.raft.flaw;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import minos.raft.EntryId;
import minos.raft.NodeId;
import minos.raft.Role;
import minos.raft.TermAndVote;

/** Flaws in elections and the transfer of leadership. */
final class ElectionFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Breaks the rule that a vote is on stable storage before it is sent (figure 2), so a
          // server can vote twice in a term if it crashes in between.
          new Flaw(
              "EL01",
              "A vote is sent before it is on disk.",
              "sofa-jraft#1243 and #1245 (2026); cs733",
              ViolatedProperty.ELECTION_SAFETY,
              "Cut a voter's power right after it votes, while a second candidate campaigns in"
                  + " the same term.",
              FlawVisibility.STEPS) {
            @Override
            public long voteLeavesAfter(long ballotWrite) {
              return 0;
            }
          },

          // Breaks the rule that term and vote survive a restart (figure 2), so a server can vote
          // twice in a term.
          new Flaw(
              "EL02",
              "A restarted server takes its term from its log, and forgets its vote.",
              "PySyncObj#201 (Patroni, 2026)",
              ViolatedProperty.ELECTION_SAFETY,
              "Restart all servers at once, and write as soon as they are up.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS,
              FlawVisibility.DISKS) {
            @Override
            public TermAndVote ballotAfterRestart(TermAndVote stored, long lastLogTerm) {
              return new TermAndVote(lastLogTerm, Optional.empty());
            }
          },

          // Breaks the rule that a server keeps its vote until the term changes (§5.2), so a server
          // can vote twice in a term.
          new Flaw(
              "EL03",
              "A server that steps down forgets its vote, even if the term stays the same.",
              "akka-raft#56, camunda#5356, xraft#29",
              ViolatedProperty.ELECTION_SAFETY,
              "Delay a request for a vote until after the winner's first append, with four or"
                  + " five servers.",
              FlawVisibility.STEPS) {
            @Override
            public TermAndVote ballotIn(long term, TermAndVote current) {
              return new TermAndVote(term, Optional.empty());
            }
          },

          // Breaks the rule that a server votes for at most one candidate per term (§5.2), so a
          // term can have two leaders.
          new Flaw(
              "EL04",
              "A server votes for every candidate that asks, in the same term.",
              "akka-raft#47, nebula#2405, nebula#3415",
              ViolatedProperty.ELECTION_SAFETY,
              "Let two candidates campaign at once, and duplicate messages.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean mayVoteFor(NodeId candidate, TermAndVote ballot) {
              return true;
            }
          },

          // Breaks the election restriction (§5.4.1): a voter does not compare logs, so a leader
          // can lack committed entries.
          new Flaw(
              "EL06",
              "A voter does not compare the candidate's log with its own.",
              "cs733",
              ViolatedProperty.LEADER_COMPLETENESS,
              "Isolate a follower, write, kill the leader, and heal.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS,
              FlawVisibility.DISKS) {
            @Override
            public boolean isUpToDate(EntryId candidateLast, EntryId voterLast) {
              return true;
            }
          },

          // Breaks the rule that a voter compares the last terms of two logs before their lengths
          // (§5.4.1), so a leader can lack committed entries.
          new Flaw(
              "EL07",
              "A voter compares the lengths of the logs before their last terms.",
              "openraft a48a3282",
              ViolatedProperty.LEADER_COMPLETENESS,
              "Let an old leader collect many entries that are never committed, and then"
                  + " campaign.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean isUpToDate(EntryId candidateLast, EntryId voterLast) {
              return candidateLast.index() != voterLast.index()
                  ? candidateLast.index() > voterLast.index()
                  : candidateLast.term() >= voterLast.term();
            }
          },

          // Breaks the rule that a voter accepts candidates whose log is as up-to-date as its own
          // (§5.4.1), so servers with equal logs elect no leader.
          new Flaw(
              "EL08",
              "A voter accepts only candidates whose log is more up-to-date than its own, not"
                  + " equal.",
              "often seen in courses",
              ViolatedProperty.LIVENESS,
              "Any election.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean isUpToDate(EntryId candidateLast, EntryId voterLast) {
              return candidateLast.compareTo(voterLast) > 0;
            }
          },

          // Breaks the rule that a majority is more than half of the servers (§5.2), so with an
          // even number of servers two leaders can be elected.
          new Flaw(
              "EL09",
              "With an even number of servers, half of them count as a majority.",
              "hashicorp/raft 163a55f; CCF (NSDI 2025)",
              ViolatedProperty.ELECTION_SAFETY,
              "Partition four servers into two and two, and write on both sides.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public int quorum(int servers, int reachable) {
              return (servers + 1) / 2;
            }
          },

          // Breaks the rule that each server has one vote (§5.2): a repeated reply counts again, so
          // a term can have two leaders.
          new Flaw(
              "EL10",
              "A candidate counts replies instead of voters.",
              "cs733",
              ViolatedProperty.ELECTION_SAFETY,
              "Duplicate the reply of a voter.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean countsVote(boolean countedBefore) {
              return true;
            }
          },

          // Breaks the rule that a candidate follows the leader of its own term (§5.2), so it keeps
          // campaigning and deposes working leaders.
          new Flaw(
              "EL12",
              "A candidate ignores the leader of its own term and continues to campaign.",
              "cs733",
              ViolatedProperty.LIVENESS,
              "Let two servers time out together, and count the changes of leader.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean recognizesLeader(Role role, long leaderTerm, long currentTerm) {
              return role == Role.CANDIDATE ? leaderTerm > currentTerm : leaderTerm >= currentTerm;
            }
          },

          // Breaks the rule that election timeouts are random (§5.2), so votes are split again and
          // again.
          new Flaw(
              "EL13",
              "All servers have the same election timeout, so that votes are split again and"
                  + " again.",
              "hashicorp/raft#50, goraft#44 and #13",
              ViolatedProperty.LIVENESS,
              "Kill the leader of four or five servers a hundred times, and measure the time"
                  + " until the next one is elected.",
              FlawVisibility.SERVICE) {
            @Override
            public long electionTimeoutNanos(long minNanos, RandomGenerator random) {
              return minNanos;
            }
          },

          // Breaks the rule that a server runs a Pre-Vote before it campaigns (dissertation §9.6),
          // so it deposes the leader when it returns from a partition.
          new Flaw(
              "EL14",
              "A server starts elections without a Pre-Vote, and returns from a partition with a"
                  + " high term.",
              "Cloudflare outage of 2020-11-02",
              ViolatedProperty.LIVENESS,
              "Isolate a follower for ten election timeouts, and heal.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean usesPreVote() {
              return false;
            }
          },

          // Breaks the rule that a server ignores candidates while it hears from a leader
          // (dissertation §4.2.3), so removed or isolated servers depose working leaders.
          new Flaw(
              "EL16",
              "A server votes although it still hears a leader.",
              "dissertation §4.2.3, hashicorp/raft#12",
              ViolatedProperty.LIVENESS,
              "Let a server campaign that receives no messages, but can send them.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean ignoresCandidates(boolean heardFromLeaderLately) {
              return false;
            }
          },

          // Breaks the rule that a leader steps down if no majority answers (dissertation §6.2), so
          // clients wait on a leader that can commit nothing.
          new Flaw(
              "EL17",
              "A leader without a majority does not step down, and accepts commands that it"
                  + " cannot commit.",
              "often seen in courses",
              ViolatedProperty.LIVENESS,
              "Isolate the leader together with its clients.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean stepsDownWhenUnconfirmed() {
              return false;
            }
          },

          // Breaks the rule that a majority is counted over the full cluster (§5.2), so both sides
          // of a partition commit entries.
          new Flaw(
              "EL18",
              "A leader counts a majority only of the servers that it can reach.",
              "often seen in courses: \"works with one server left\"",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Partition the cluster, write on both sides, and heal.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public int quorum(int servers, int reachable) {
              return reachable / 2 + 1;
            }
          },

          // Breaks the rule that a newer term in a response makes a server step down (§5.1), so a
          // deposed leader continues to accept requests.
          new Flaw(
              "EL19",
              "A server ignores a newer term in a response.",
              "RATIS-981, nebula#2419",
              ViolatedProperty.LIVENESS,
              "Isolate the leader until another is elected; then let it send messages and receive"
                  + " responses, but no requests.",
              FlawVisibility.SERVICE,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean stepsDown(boolean isResponse, long messageTerm, long currentTerm) {
              return !isResponse && messageTerm > currentTerm;
            }
          },

          // Breaks the rule that a leader leads only the term that it won (§5.2), so a term can
          // have two leaders.
          new Flaw(
              "EL20",
              "A leader that learns of a newer term continues to send messages, in the newer"
                  + " term.",
              "hashicorp/raft#695 (found by Antithesis), RATIS-2154",
              ViolatedProperty.LOG_MATCHING,
              "Isolate a leader with clients that write, elect another one, and heal: the old one"
                  + " learns the new term.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS,
              FlawVisibility.DISKS) {
            @Override
            public boolean leadsIn(long term, long termWon) {
              return true;
            }
          },

          // Breaks the rule that non-voting members do not campaign (§6), so a learner that does
          // not hear from a leader disturbs the cluster.
          new Flaw(
              "EL21",
              "A learner starts elections.",
              "NuRaft#436, openraft 39690593, hashicorp/raft GH-398",
              ViolatedProperty.ELECTION_SAFETY,
              "Isolate a learner until its election timeout has passed.",
              FlawVisibility.STEPS) {
            @Override
            public boolean mayCampaign(boolean isLearner) {
              return true;
            }
          },

          // Breaks the rule that a leadership transfer ends when the leader steps down
          // (dissertation §3.10): if re-elected, the server rejects all requests.
          new Flaw(
              "LT01",
              "A leader that was deposed during a leadership transfer rejects requests when it"
                  + " leads again.",
              "hashicorp/raft#696",
              ViolatedProperty.LIVENESS,
              "Begin a transfer, depose the leader before the target takes over, and elect it"
                  + " again.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean transferEndsOnStepDown() {
              return false;
            }
          });

  private ElectionFlaws() {}
}
