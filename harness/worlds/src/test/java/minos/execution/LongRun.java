package minos.execution;

import java.nio.file.Path;
import java.time.Duration;
import minos.results.FinishedRun;

/** Executes a run whose history is larger than the heap, in its own JVM with a small heap. */
final class LongRun {
  private LongRun() {}

  /**
   * @param arguments where results go, milliseconds, what the register is said to hold at first
   */
  public static void main(String[] arguments) throws Exception {
    RunRequest request =
        InitialValueRegister.request(
            Path.of(arguments[0]),
            Duration.ofMillis(Long.parseLong(arguments[1])),
            0,
            false,
            Long.parseLong(arguments[2]));
    FinishedRun finished = new RunExecution(request, RunListener.NONE).execute();
    System.out.printf(
        "%s, %d ops held, %s%n",
        finished.outcome().validity(),
        finished.history().ops().size(),
        finished.verdict().reasons());
    System.exit(0);
  }
}
