package minos.raft.flaw;

import java.util.List;

/** Flaws in writing to the disk and recovering from it; see {@link Flaw}. */
final class StorageFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Entries must be durable before they are acknowledged (figure 2). Here a power failure
          // can lose committed entries.
          new Flaw(
              "ST01",
              "A follower acknowledges entries that are not on its disk yet.",
              "Jepsen on NATS 2.12.1: two minutes between flushes",
              ViolatedProperty.DURABILITY,
              "Cut the power of a majority at once: writes without an fsync are lost.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public long acknowledgementLeavesAfter(long logWrite) {
              return 0; // waits for no disk write
            }
          },

          // State must be durable before a reply (figure 2). Here nothing is fsynced, so a power
          // failure loses votes and committed entries.
          new Flaw(
              "ST02",
              "Writes count as durable without an fsync.",
              "Jepsen on NATS 2.12.1; etcd#14140",
              ViolatedProperty.DURABILITY,
              "Cut the power of a majority at once; a kill alone does not show it.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean fsyncs() {
              return false;
            }
          },

          // A vote must be durable before it is sent (figure 2). Here a failed write is ignored, so
          // a restart allows a second vote.
          new Flaw(
              "ST03",
              "A server sends its vote although it could not write it to disk.",
              "sofa-jraft#1243",
              ViolatedProperty.ELECTION_SAFETY,
              "Let the write of a vote fail, and restart the voter in the same term.",
              FlawVisibility.STEPS) {
            @Override
            public boolean stopsWhenVoteIsLost() {
              return false;
            }
          },

          // Data is durable only after a successful fsync (figure 2). Here acknowledged entries can
          // be lost.
          new Flaw(
              "ST04",
              "A failed fsync counts as successful.",
              "Rebello et al., ATC 2020; JDRaftKeeper#287",
              ViolatedProperty.DURABILITY,
              "Let one fsync fail, and cut the power afterwards.",
              FlawVisibility.STEPS,
              FlawVisibility.DISKS) {
            @Override
            public boolean stopsWhenFsyncFails() {
              return false;
            }
          },

          // A record's checksum must match. Here a torn write becomes a log entry.
          new Flaw(
              "ST05",
              "A partly written record counts as an entry.",
              "etcd#6378, #6379 and #14098",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Cut the power during a write whose sectors are written out of order.",
              FlawVisibility.STEPS,
              FlawVisibility.DISKS) {
            @Override
            public boolean isRecord(boolean checksumIsRight) {
              return true;
            }
          },

          // Recovery may truncate only a torn tail. Here acknowledged entries after a damaged
          // record are lost.
          new Flaw(
              "ST06",
              "A damaged record in the middle of the log is taken for its end.",
              "Pebble#453; camunda#6098; NATS 2.12.1",
              ViolatedProperty.DURABILITY,
              "Flip a bit in a committed entry on a minority, and let such a server lead.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS,
              FlawVisibility.DISKS) {
            @Override
            public boolean endsBeforeBadRecord(boolean maybeAcked) {
              return true;
            }
          },

          // A torn write must be erased before the next write. Here its leftovers make the log
          // unreadable after another crash.
          new Flaw(
              "ST07",
              "The rest of a torn write stays in the log after the next write.",
              "amelie#17; acoustid#157",
              ViolatedProperty.DURABILITY,
              "Cut the power during a write, restart, write something shorter, and restart.",
              FlawVisibility.DISKS) {
            @Override
            public boolean clearsTornWrites() {
              return false;
            }
          },

          // A new file is durable only after a directory fsync (figure 2). Here a power failure can
          // lose a whole log segment.
          new Flaw(
              "ST09",
              "A new log file is used before an fsync of its directory.",
              "etcd#6368; sofa-jraft#480",
              ViolatedProperty.DURABILITY,
              "Cut the power right after the log has continued in a new file.",
              FlawVisibility.DISKS) {
            @Override
            public boolean fsyncsDirectories() {
              return false;
            }
          },

          // A server may accept only what it can persist (figure 2). Here a leader with a full disk
          // blocks all clients.
          new Flaw(
              "ST10",
              "A leader accepts writes although its disk is full, and blocks.",
              "vault#14372; canonical/raft#314; arcadedb#5345 (Ratis)",
              ViolatedProperty.LIVENESS,
              "Fill the leader's disk, and free it later.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean stopsWritesWhenFull() {
              return false;
            }
          },

          // Raft assumes that persistent state survives. Here a wiped server keeps its identity, so
          // committed entries can be lost.
          new Flaw(
              "ST12",
              "A server whose disk was wiped counts as the old one.",
              "Vanlightly, raft README",
              ViolatedProperty.DURABILITY,
              "Delete a server's data, restart it under its name, and let it vote.",
              FlawVisibility.STEPS,
              FlawVisibility.CLIENTS) {
            @Override
            public boolean isSameServer(long recorded, long claimed) {
              return true;
            }
          });

  private StorageFlaws() {}
}
