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
 * Reruns a simulation's seed and checks that the history is the same. If not, compares the messages
 * of two more runs to find the first difference.
 */
record RepeatabilityCheck(RunnableTest run) {
  private static final String NAME = "repeatability";
  private static final String ADVICE =
      "This seed cannot be replayed or shrunk; take timers, clocks and random numbers only from"
          + " SimProgramEnvironment.";

  /** The doubt to report if the store called the simulation from another thread. */
  static List<Doubt> foreignThreadDoubts(String offThreadCall) {
    return Doubt.of(
        RunCheck.REPEATABILITY,
        Doubt.Rank.CAUSE,
        List.of(
            "The store is not deterministic: %s. Likely cause: a thread. %s"
                .formatted(offThreadCall, ADVICE)));
  }

  Verdict check(History recorded) {
    List<String> threadCreators = new ArrayList<>();
    // Record who creates threads during the reruns. For each new thread, the JDK calls childValue
    // on the creating thread, with that thread's value, which is true only on this one.
    InheritableThreadLocal<Boolean> threadDetector =
        new InheritableThreadLocal<>() {
          @Override
          protected Boolean childValue(Boolean isCreatedBySimulation) {
            if (isCreatedBySimulation) {
              threadCreators.add(creatorFrame());
            }
            return false;
          }
        };
    threadDetector.set(true);
    try {
      List<Op> repeatedOps = new ArrayList<>();
      rerun(repeatedOps::add, /* traceListener= */ event -> {});
      if (repeatedOps.equals(recorded.ops())) {
        return Verdict.valid(NAME);
      }
      // Two traced runs may happen to agree; then compare the two histories that differed.
      RunDifference difference =
          RunDifference.findFirst(rerunWithTrace(), rerunWithTrace())
              .or(() -> RunDifference.findFirst(toSteps(recorded.ops()), toSteps(repeatedOps)))
              .orElseThrow();
      String cause =
          threadCreators.isEmpty()
              ? difference.likelyCause()
              : "a thread, created by " + threadCreators.getFirst();
      return Verdict.unknown(
          NAME,
          "The store is not deterministic: two runs of this seed first differ %s. Likely cause: %s. %s"
              .formatted(difference.describe(), cause, ADVICE));
    } finally {
      threadDetector.remove();
    }
  }

  /** The innermost stack frame outside the JDK and this package. */
  private static String creatorFrame() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(frame -> !frame.getClassName().matches("(java|jdk|minos\\.execution)\\..*"))
                .map(Object::toString)
                .findFirst()
                .orElse("the JDK"));
  }

  private static List<RunDifference.Step> toSteps(List<Op> ops) {
    return ops.stream().map(RunDifference.Step::of).toList();
  }

  private List<RunDifference.Step> rerunWithTrace() {
    List<RunDifference.Step> steps = new ArrayList<>();
    rerun(
        op -> steps.add(RunDifference.Step.of(op)),
        event -> {
          if (event instanceof Traced.Sent sent) {
            steps.add(RunDifference.Step.of(sent));
          }
        });
    return steps;
  }

  private void rerun(Consumer<Op> history, Consumer<Traced> traceListener) {
    try {
      SimulatedRun.executeWithoutHistory(run, history, traceListener);
    } catch (ClusterFailed | RuntimeException e) {
      // The history ends early; the comparison detects this unless both runs fail here.
    }
  }
}
