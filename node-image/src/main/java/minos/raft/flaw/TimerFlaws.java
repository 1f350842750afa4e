package minos.raft.flaw;

import java.util.List;

/** Flaws in timers. */
final class TimerFlaws {
  static final List<Flaw> ALL =
      List.of(
          // Breaks the rule that only a granted vote restarts the election timeout (figure 2), so a
          // candidate that cannot win prevents others from campaigning.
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

          // Breaks the rule that a server campaigns only if its leader was silent (figure 2), so a
          // paused server disturbs a working leader when it resumes.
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

          // Breaks the rule that a leader sends messages while its disk is still writing
          // (dissertation §10.2.1), so a slow disk ends its leadership.
          new Flaw(
              "TM03",
              "A leader sends no messages while its disk is busy.",
              "logcabin#200, sofa-jraft#969",
              ViolatedProperty.LIVENESS,
              "Let the disk of the leader stall for one or two seconds.",
              FlawVisibility.SERVICE) {
            @Override
            public long appendLeavesAfter(long logWrite) {
              return logWrite;
            }
          });

  private TimerFlaws() {}
}
