package minos.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import minos.check.Verdict;
import minos.cluster.ClusterFailed;
import minos.cluster.Traced;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Doubt;
import minos.outcome.RunCheck;
import minos.run.RunnableTest;
import minos.run.loop.SimulatedRun;

/**
 * Runs the seed of a simulated run again, and checks that the history is the same. If it is not,
 * finds the first difference in two more runs, by their messages.
 */
record RepeatabilityCheck(RunnableTest run) {
  private static final String NAME = "repeatability";
  private static final String ADVICE =
      "This seed cannot be replayed or shrunk; take timers, clocks and random numbers only from"
          + " SimProgramEnvironment.";

  /**
   * The doubt about a run in which code of the store has used the simulation from another thread.
   */
  static List<Doubt> foreignCall(String what) {
    return Doubt.of(
        RunCheck.REPEATABILITY,
        Doubt.Rank.CAUSE,
        List.of(
            "The store is not deterministic: %s. Likely cause: a thread. %s"
                .formatted(what, ADVICE)));
  }

  Verdict check(History recorded) {
    List<String> threads = new ArrayList<>();
    // The JDK asks for the value of a child on the thread that creates it.
    InheritableThreadLocal<Boolean> watch =
        new InheritableThreadLocal<>() {
          @Override
          protected Boolean childValue(Boolean parent) {
            if (parent) {
              threads.add(creator());
            }
            return false;
          }
        };
    watch.set(true);
    try {
      List<Op> again = new ArrayList<>();
      perform(again::add, event -> {});
      if (again.equals(recorded.ops())) {
        return Verdict.valid(NAME);
      }
      RunDifference difference =
          RunDifference.first(events(), events())
              .or(() -> RunDifference.first(events(recorded.ops()), events(again)))
              .orElseThrow();
      String cause =
          threads.isEmpty()
              ? difference.likelyCause()
              : "a thread, created by " + threads.getFirst();
      return Verdict.unknown(
          NAME,
          "The store is not deterministic: two runs of this seed first differ %s. Likely cause: %s. %s"
              .formatted(difference.inWords(), cause, ADVICE));
    } finally {
      watch.remove();
    }
  }

  private static String creator() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(frame -> !frame.getClassName().matches("(java|jdk|minos\\.execution)\\..*"))
                .map(Object::toString)
                .findFirst()
                .orElse("the JDK"));
  }

  private static List<RunDifference.Step> events(List<Op> history) {
    return history.stream().map(RunDifference.Step::of).toList();
  }

  private List<RunDifference.Step> events() {
    List<RunDifference.Step> steps = new ArrayList<>();
    perform(
        op -> steps.add(RunDifference.Step.of(op)),
        event -> {
          if (event instanceof Traced.Sent sent) {
            steps.add(RunDifference.Step.of(sent));
          }
        });
    return steps;
  }

  private void perform(Consumer<Op> history, Consumer<Traced> viewer) {
    try {
      SimulatedRun.perform(run, history, viewer);
    } catch (ClusterFailed | RuntimeException e) {
      // The history ends here; if that of the other run does not, they differ.
    }
  }
}
