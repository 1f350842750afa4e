package minos.raft.flaw;

import java.util.List;
import minos.raft.EntryId;
import minos.raft.Membership;

/** Flaws in snapshots and compaction; see {@link Flaw}. */
final class SnapshotFlaws {
  static final List<Flaw> ALL =
      List.of(
          // A snapshot must hold the whole state (§7). Here it lacks sessions, so retries execute
          // again after a restart.
          new Flaw(
              "SN01",
              "A snapshot does not contain the client sessions, so retries are not recognized.",
              "dissertation §6.3; d-engine#442",
              ViolatedProperty.EXACTLY_ONCE,
              "Install a snapshot, then retry an old command.",
              FlawVisibility.CLIENTS,
              FlawVisibility.STEPS) {
            @Override
            public boolean snapshotHoldsSessions() {
              return false;
            }
          },

          // A snapshot must record its last entry's term (§7). Here it records the current term, so
          // logs no longer match.
          new Flaw(
              "SN02",
              "A snapshot records the current term as the term of its last entry.",
              "RATIS-1902, redisraft#43, d-engine#442",
              ViolatedProperty.LOG_MATCHING,
              "Install a snapshot, then append right after it.",
              FlawVisibility.STEPS,
              FlawVisibility.SERVICE) {
            @Override
            public EntryId lastIncluded(EntryId lastApplied, long currentTerm) {
              return new EntryId(currentTerm, lastApplied.index());
            }
          },

          // InstallSnapshot must discard a log that conflicts with the snapshot (figure 13). Here
          // conflicting entries survive.
          new Flaw(
              "SN05",
              "After installing a snapshot, a server keeps the rest of its log even if it"
                  + " conflicts.",
              "openraft 674e78aa",
              ViolatedProperty.LOG_MATCHING,
              "Install a snapshot on a follower whose log has diverged, then crash it.",
              FlawVisibility.STEPS) {
            @Override
            public boolean retainsRest(boolean holdsLastIncluded) {
              return true;
            }
          },

          // A server must load an installed snapshot's configuration (figure 13). Here it keeps a
          // stale membership.
          new Flaw(
              "SN07",
              "After installing a snapshot, a server continues to use its old membership.",
              "openraft#1808, RATIS-2274",
              ViolatedProperty.ELECTION_SAFETY,
              "Change the members, compact the log, and install a snapshot on a server that was"
                  + " down.",
              FlawVisibility.STEPS) {
            @Override
            public Membership membershipInstalled(Membership fromSnapshot, Membership previous) {
              return previous;
            }
          },

          // A snapshot must be durable before the log is compacted (§7). Here a crash in between
          // loses committed entries.
          new Flaw(
              "SN09",
              "A server removes its log as soon as it begins a snapshot.",
              "sofa-jraft#227, redisraft#654",
              ViolatedProperty.DURABILITY,
              "Cut the power while a snapshot is being written.",
              FlawVisibility.STEPS,
              FlawVisibility.DISKS) {
            @Override
            public boolean mayCompact(boolean snapshotDurable) {
              return true;
            }
          },

          // lastApplied must never decrease (figure 2). Here a restart reapplies entries that the
          // snapshot contains.
          new Flaw(
              "SN10",
              "A restarted server applies its log to a snapshot that already contains it.",
              "hashicorp/raft#142, #523, braft#121, #414",
              ViolatedProperty.EXACTLY_ONCE,
              "Restart a server that has a snapshot and a part of the log before it.",
              FlawVisibility.CLIENTS,
              FlawVisibility.DISKS) {
            @Override
            public long lastAppliedAtStart(long snapshotIndex, long base) {
              return base;
            }
          },

          // Unanswered requests must be resent (§5.1). Here one lost chunk stalls the snapshot
          // transfer forever.
          new Flaw(
              "SN11",
              "A leader sends each chunk of a snapshot only once.",
              "sofa-jraft#605, logcabin#174",
              ViolatedProperty.LIVENESS,
              "Lose messages while a snapshot is being sent.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean retriesChunks() {
              return false;
            }
          });

  private SnapshotFlaws() {}
}
