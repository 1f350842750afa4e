package minos.raft.flaw;

import java.util.List;
import minos.raft.EntryId;
import minos.raft.Role;

/** Flaws in the replication of the log; see {@link Flaw}. */
final class ReplicationFlaws {
  static final List<Flaw> ALL =
      List.of(
          // matchIndex must count only replicated entries (figure 2). Here the leader commits
          // entries that no follower has.
          new Flaw(
              "RP01",
              "A leader counts an entry as replicated as soon as it has sent it.",
              "redisraft#14: total loss on failover",
              ViolatedProperty.DURABILITY,
              "Lose messages, then kill or isolate the leader.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS,
              FlawVisibility.DISKS) {
            @Override
            public long replicatedUpTo(long ackedIndex, long sentIndex) {
              return sentIndex;
            }
          },

          // A follower must check prevLogTerm before appending (§5.3). Here logs can have gaps and
          // diverge.
          new Flaw(
              "RP02",
              "A follower appends entries without checking the entry before them.",
              "often seen in courses",
              ViolatedProperty.LOG_MATCHING,
              "Reorder appends while the leader changes.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean isConsistent(EntryId previous, long localTerm, long lastTerm) {
              return true;
            }
          },

          // A follower may delete only conflicting entries (figure 2). Here a stale request removes
          // later entries, even acknowledged ones.
          new Flaw(
              "RP03",
              "A follower truncates its log after every append, even an old or repeated one.",
              "openraft 9540c904, raftos#26, CCF#5991, willemt/raft#118",
              ViolatedProperty.DURABILITY,
              "Repeat an old append late, then kill the leader.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean conflicts(EntryId existing, EntryId sent) {
              return true;
            }
          },

          // prevLogTerm must match the entry at prevLogIndex (§5.3). Here the last entry is checked
          // instead, so logs can diverge.
          new Flaw(
              "RP04",
              "A follower compares the term of the leader's previous entry with that of its own"
                  + " last entry.",
              "cs733 assignment 3, follower()",
              ViolatedProperty.LOG_MATCHING,
              "Repeat and reorder appends while the term changes.",
              FlawVisibility.STEPS,
              FlawVisibility.SERVICE) {
            @Override
            public boolean isConsistent(EntryId previous, long localTerm, long lastTerm) {
              return previous.term() == lastTerm;
            }
          },

          // A follower must not commit past the last new entry (figure 2). Here it commits entries
          // that its leader lacks.
          new Flaw(
              "RP05",
              "A follower commits the end of its own log, which its leader does not have.",
              "figure 2, receiver rule 5",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Let a follower with extra entries get a heartbeat of a leader with a higher commit"
                  + " index.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public long followerCommit(
                long commitIndex, long leaderCommit, long lastNewIndex, long lastIndex) {
              return Math.max(commitIndex, Math.min(leaderCommit, lastIndex));
            }
          },

          // The commit index must never decrease (figure 2). Here a follower forgets that entries
          // are committed.
          new Flaw(
              "RP06",
              "A follower's commit index decreases if a new leader's is lower.",
              "PySyncObj#166; cs733",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Elect a leader that does not know yet what is committed.",
              FlawVisibility.STEPS) {
            @Override
            public long followerCommit(
                long commitIndex, long leaderCommit, long lastNewIndex, long lastIndex) {
              return Math.min(leaderCommit, lastNewIndex);
            }
          },

          // matchIndex must never decrease (figure 2). Here a late acknowledgement delays commits.
          new Flaw(
              "RP08",
              "A late acknowledgement makes matchIndex decrease.",
              "PySyncObj#167, raftos#25",
              ViolatedProperty.LIVENESS,
              "Reorder acknowledgements, then stop all writes.",
              FlawVisibility.STEPS,
              FlawVisibility.SERVICE) {
            @Override
            public long matchAfter(long matchIndex, long ackedIndex) {
              return ackedIndex;
            }
          },

          // Acknowledged entries need no resending (figure 2). Here late rejections cause needless
          // traffic.
          new Flaw(
              "RP09",
              "A late rejection makes the leader resend entries that the follower has"
                  + " acknowledged.",
              "PySyncObj#167, etcd-io/raft#149, CCF#5341",
              ViolatedProperty.LIVENESS,
              "Lose and delay messages while entries are replicated.",
              FlawVisibility.STEPS,
              FlawVisibility.SERVICE) {
            @Override
            public long mayAgreeUpTo(long matchIndex, long hint) {
              return hint;
            }
          },

          // matchIndex may increase only on success (figure 2). Here the leader commits entries
          // that followers rejected.
          new Flaw(
              "RP11",
              "A leader counts a rejection as an acknowledgement.",
              "CCF (NSDI 2025), CCF#2803 and #2835",
              ViolatedProperty.DURABILITY,
              "Lose appends, so that followers have gaps and reject later ones.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean isAcknowledged(boolean success) {
              return true;
            }
          },

          // A leader must send the entry at nextIndex (§5.3). Here followers never get very large
          // entries.
          new Flaw(
              "RP12",
              "A leader skips an entry that alone is too large for a batch.",
              "logcabin#160",
              ViolatedProperty.LOG_MATCHING,
              "Append a large command and others after it, while a follower lags behind.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public long sendsFrom(long nextIndex, boolean tooLarge) {
              return tooLarge ? nextIndex + 1 : nextIndex;
            }
          },

          // A leader must retry AppendEntries until it succeeds (§5.3). Here lost entries never
          // reach the follower.
          new Flaw(
              "RP13",
              "A leader sends every entry only once; what the network loses stays lost.",
              "openraft f449b64a",
              ViolatedProperty.LIVENESS,
              "Lose 5 to 30 % of the messages.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean retries() {
              return false;
            }
          },

          // A follower must get a snapshot if its next entry was compacted (§7). Here it lags until
          // the next write.
          new Flaw(
              "RP15",
              "A leader sends a lagging follower no snapshot while its own log is empty.",
              "openraft afd6508b, RATIS-2487, MicroRaft d300e13",
              ViolatedProperty.LIVENESS,
              "Isolate a follower until the log is compacted, heal, and send no more requests.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean needsSnapshot(long nextIndex, long base, long lastIndex) {
              boolean isNextEntryCompacted = nextIndex <= base;
              boolean isLogEmpty = lastIndex <= base;
              return isNextEntryCompacted && !isLogEmpty;
            }
          },

          // Requests with a stale term must be rejected (§5.1). Here a deposed leader overwrites
          // its successor's entries.
          new Flaw(
              "RP16",
              "A follower accepts appends of a deposed leader.",
              "classic",
              ViolatedProperty.LOG_MATCHING,
              "Isolate an old leader with one follower, and delay the old leader's messages.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean recognizesLeader(Role role, long leaderTerm, long currentTerm) {
              return true;
            }
          },

          // Conflicting entries must be deleted (figure 2). Here they reappear from disk after a
          // restart.
          new Flaw(
              "RP17",
              "Conflicting entries are deleted in memory, but not on disk.",
              "openraft 8cd24ba0",
              ViolatedProperty.LOG_MATCHING,
              "Let a follower replace entries, then cut its power.",
              FlawVisibility.STEPS,
              FlawVisibility.DISKS) {
            @Override
            public boolean deletesConflictsOnDisk() {
              return false;
            }
          });

  private ReplicationFlaws() {}
}
