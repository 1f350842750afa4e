package minos.raft.flaw;

import java.util.List;

/** Flaws in timers; see {@link Flaw}. */
final class TimerFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Denying a vote must not reset the election timer (figure 2). Here a candidate that
          // cannot win keeps others from campaigning.
          new Flaw(
              "TM01",
              "A voter restarts its election timeout for every candidate, even if it denies its"
                  + " vote.",
              "cs733; Students' guide to Raft",
              ViolatedProperty.LIVENESS,
              "Let a candidate whose log is behind ask for votes again and again.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean restartsTimerAfterVote(boolean granted) {
              return true;
            }
          },

          // A server may campaign only if its leader was silent (figure 2). Here a resumed server
          // disrupts a healthy leader.
          new Flaw(
              "TM02",
              "A server that was paused starts an election before it reads its leader's waiting"
                  + " messages.",
              "RATIS-545, camunda#5668",
              ViolatedProperty.LIVENESS,
              "Pause processes for seconds (SIGSTOP), let them continue, and count the elections.",
              FlawVisibility.SERVICE) {
            @Override
            public boolean wasPaused(long overdueNanos, long timeoutMinNanos) {
              return false;
            }
          },

          // A leader must keep sending while its disk writes (dissertation §10.2.1). Here a slow
          // disk costs it the leadership.
          new Flaw(
              "TM03",
              "A leader sends no messages while its disk is busy.",
              "logcabin#200, sofa-jraft#969",
              ViolatedProperty.LIVENESS,
              "Let the disk of the leader stall for one or two seconds.",
              FlawVisibility.SERVICE) {
            @Override
            public long appendLeavesAfter(long logWrite) {
              return logWrite; // AppendEntries waits until this disk write is durable
            }
          });

  private TimerFlaws() {}
}
