package minos.raft.flaw;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import minos.raft.EntryId;
import minos.raft.NodeId;
import minos.raft.Role;
import minos.raft.TermAndVote;

/**
 * Flaws in elections and the transfer of leadership; see {@link Flaw}. A ballot is a server's term
 * and vote.
 */
final class ElectionFlaws {
  static final List<Flaw> ALL =
      List.of(
          // A vote must be durable before it is sent (figure 2). Here a crash lets a server vote
          // twice in a term.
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
              return 0; // waits for no disk write
            }
          },

          // Term and vote must survive a restart (figure 2). Here a server can vote twice in a
          // term.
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

          // A server must keep its vote until the term changes (§5.2). Here it can vote twice in a
          // term.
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

          // A server may vote for only one candidate per term (§5.2). Here a term can have two
          // leaders.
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

          // A voter must compare logs (the election restriction, §5.4.1). Here a leader can lack
          // committed entries.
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

          // A voter must compare last terms before log lengths (§5.4.1). Here a leader can lack
          // committed entries.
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

          // A voter must accept an equally up-to-date log (§5.4.1). Here servers with equal logs
          // elect no leader.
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

          // A majority is more than half (§5.2). Here an even-sized cluster can elect two leaders.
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

          // Each server has one vote (§5.2). Here duplicate replies count, so a term can have two
          // leaders.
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

          // A candidate must follow the leader of its own term (§5.2). Here it keeps campaigning
          // and deposes healthy leaders.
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

          // Election timeouts must be random (§5.2). Here split votes keep recurring.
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

          // A server must win a Pre-Vote before campaigning (dissertation §9.6). Here it deposes
          // the leader after a partition heals.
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

          // A server with a live leader must ignore candidates (dissertation §4.2.3). Here removed
          // or isolated servers depose healthy leaders.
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

          // A leader must step down without a majority (dissertation §6.2). Here clients wait on a
          // leader that cannot commit.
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

          // A majority must be counted over the full cluster (§5.2). Here both sides of a partition
          // commit entries.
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

          // A newer term in a response must cause a step-down (§5.1). Here a deposed leader keeps
          // accepting requests.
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

          // A leader may lead only the term that it won (§5.2). Here a term can have two leaders.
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

          // Learners must not campaign (§6). Here a learner without a leader disrupts the cluster.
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

          // A leadership transfer must end on step-down (dissertation §3.10). Here a re-elected
          // leader rejects all requests.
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
