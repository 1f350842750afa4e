package minos.raft.flaw;

import java.util.List;

/** Flaws in the handling of clients and their sessions; see {@link Flaw}. */
final class ClientFlaws {
  static final List<Flaw> ALL =
      List.of(
          // A retry must not execute again (§8). Here a change can take effect twice.
          new Flaw(
              "CL01",
              "A retried command is executed again.",
              "Jepsen on jetcd 0.8.2 (2024), nebula#3109, redisraft#52, akka-raft#64",
              ViolatedProperty.EXACTLY_ONCE,
              "Lose the reply to a command that was applied: kill the leader after the commit.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean mayExecute(boolean executedBefore, Nature nature) {
              return true;
            }
          },

          // Sessions must expire by the timestamps in the log (dissertation §6.3). Here servers
          // expire them at different entries and diverge.
          new Flaw(
              "CL03",
              "Each server expires sessions by its own clock, so that states differ.",
              "copycat#40; Ratis' retry cache",
              ViolatedProperty.STATE_MACHINE_SAFETY,
              "Let a client be idle for a minute, restart a server, and let the client retry.",
              FlawVisibility.STEPS,
              FlawVisibility.DISKS) {
            @Override
            public long sessionTime(long logNanos, long localNanos) {
              return localNanos;
            }
          },

          // A command with an unknown session must fail (dissertation §6.3). Here a retry can
          // execute twice.
          new Flaw(
              "CL04",
              "A command of an expired session is executed as if it were new.",
              "the mistake that dissertation §6.3 warns of",
              ViolatedProperty.EXACTLY_ONCE,
              "Lose the reply to a change, pause its client for more than a minute, and let it"
                  + " retry.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean recreatesExpiredSessions() {
              return true;
            }
          },

          // An unanswered write has an unknown outcome (§8). Here it is reported as failed, but may
          // take effect.
          new Flaw(
              "CL06",
              "A client reports a change as failed when its time limit is reached.",
              "consul#2893, hashicorp/raft#561, jetcd 0.8.2",
              ViolatedProperty.LINEARIZABILITY,
              "Kill or isolate the leader while clients write.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean isUnknownAtTheLimit(boolean inDoubt) {
              return false;
            }
          },

          // A deposed leader's pending commands have an unknown outcome (§8). Here they are
          // reported as failed, but may commit.
          new Flaw(
              "CL07",
              "A deposed leader reports its pending commands as failed, although they may still"
                  + " commit.",
              "consul#2893, hashicorp/raft#561, jetcd 0.8.2",
              ViolatedProperty.LINEARIZABILITY,
              "Isolate the leader right after it has sent a command to a majority.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean mayStillCommit() {
              return false;
            }
          },

          // The client must get the actual result (§5.3). Here a cas is answered from the state at
          // proposal time, which may be stale.
          new Flaw(
              "CL08",
              "A leader evaluates a compare-and-set when it is proposed, not when it is applied.",
              "a common student error; cf. knossos#5",
              ViolatedProperty.LINEARIZABILITY,
              "Let several clients use compare-and-set on one register at the same time.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean answersWhatWasExecuted() {
              return false;
            }
          },

          // A retried cas must not execute again (§8). Here the retry fails, because the first
          // attempt changed the value.
          new Flaw(
              "CL09",
              "A retried compare-and-set is executed again, and fails because of its own first"
                  + " execution.",
              "CL01, limited to compare-and-set",
              ViolatedProperty.LINEARIZABILITY,
              "Lose the reply to a compare-and-set that was applied.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean mayExecute(boolean executedBefore, Nature nature) {
              return !executedBefore || nature == Nature.COMPARES;
            }
          },

          // A retried pop must not execute again (§8). Here an element is lost.
          new Flaw(
              "CL10",
              "A retried pop takes a second element, and the first one is lost.",
              "Jepsen on Redis, redisraft#13",
              ViolatedProperty.EXACTLY_ONCE,
              "Lose the reply to a pop that was applied; all elements are unique.",
              FlawVisibility.CLIENTS) {
            @Override
            public boolean mayExecute(boolean executedBefore, Nature nature) {
              return !executedBefore || nature == Nature.TAKES;
            }
          },

          // A server must serve many clients at once. Here it rejects all requests while one is
          // pending.
          new Flaw(
              "CL12",
              "A server handles one request at a time, and rejects all others meanwhile.",
              "CSCI 5763, homework 2, known limits",
              ViolatedProperty.LIVENESS,
              "Let two or more clients send requests at the same time.",
              FlawVisibility.CLIENTS,
              FlawVisibility.SERVICE) {
            @Override
            public int maxPendingRequests(int max) {
              return 1;
            }
          },

          // Requests must wait while there is no leader (§8). Here instant rejections cause a retry
          // storm.
          new Flaw(
              "CL13",
              "A server without a leader rejects requests at once, so that clients retry at once.",
              "CS3700 project 6, '30,000 failures'",
              ViolatedProperty.LIVENESS,
              "Kill the leader while many clients retry.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean waitsForLeader() {
              return false;
            }
          });

  private ClientFlaws() {}
}
