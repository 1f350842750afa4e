package minos.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.model.Model;
import minos.model.Models;
import minos.report.Paint;
import minos.report.terminal.CheckReportText;
import minos.report.terminal.VerdictLine;
import minos.run.TimedCheck;

/** Records concurrent calls on a Java object and checks whether they are linearizable. */
public final class Minos {
  static final int COLUMNS = 100;

  private final Recording history = new Recording();

  /** Code that one thread runs. */
  @FunctionalInterface
  public interface Body {
    /**
     * Runs the code on one thread.
     *
     * @param thread the thread's number, starting at 0
     */
    void run(int thread) throws Exception;
  }

  /** Returns the recorder for this test's calls; it can be used without {@link #concurrently}. */
  public Recording history() {
    return history;
  }

  /**
   * Runs the same code on several threads, which start together, and waits until all have ended.
   *
   * @throws Exception the exception of the lowest-numbered thread that threw one
   */
  public void concurrently(int threads, Body body) throws Exception {
    CountDownLatch ready = new CountDownLatch(threads);
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        int thread = i;
        all.add(
            pool.submit(() -> {
              ready.countDown();
              ready.await();
              body.run(thread);
              return thread; // makes this a Callable, which may throw
            }));
      }
      for (Future<?> each : all) {
        Object unused = each.get(); // waits, and rethrows
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception thrown ? thrown : e;
    }
  }

  /**
   * Fails unless the recorded calls are linearizable.
   *
   * @param model its name in {@code minos list}, such as {@code register} or {@code counter}
   * @throws AssertionError with the smallest contradiction, or why the check could not decide
   */
  public void assertLinearizable(String model) {
    assertLinearizable(
        Models.named(model)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "unknown model '" + model + "'; known: " + Models.names())));
  }

  /**
   * Fails unless the recorded calls are linearizable.
   *
   * @throws AssertionError with the smallest contradiction, or why the check could not decide
   */
  public void assertLinearizable(Model<?> model) {
    History recorded = history.toHistory();
    if (recorded.ops().isEmpty()) {
      throw new AssertionError("no calls were recorded; call history().record(...)");
    }
    Verdict verdict =
        new TimedCheck(Limits.DEFAULT).check(recorded, new Linearizability(model)).verdict();
    if (verdict.validity() != Validity.VALID) {
      throw new AssertionError(
          VerdictLine.verdict(verdict.validity())
              + " as "
              + model.name()
              + ", "
              + recorded.operations().size()
              + " calls\n"
              + CheckReportText.details(
                  verdict,
                  /* history= */ Optional.empty(),
                  /* explain= */ true,
                  Paint.NONE,
                  COLUMNS));
    }
  }
}
