package minos.cli.options;

import java.time.Duration;
import minos.check.Limits;
import minos.run.MemorySize;
import picocli.CommandLine.Option;

/** The options that limit the time and memory of a check. */
public final class CheckLimitOptions {
  @Option(
      names = "--check-budget",
      paramLabel = "60s",
      defaultValue = "60s",
      description = "Time limit for checking a history (default: ${DEFAULT-VALUE}).")
  private Duration time = Limits.DEFAULT.time();

  @Option(
      names = "--check-memory",
      paramLabel = "256m",
      defaultValue = "256m",
      description = "Memory limit for the search on one object (default: ${DEFAULT-VALUE}).")
  private MemorySize memory = new MemorySize(Limits.DEFAULT.memoryBytes());

  public Limits limits() {
    return new Limits(time, memory.bytes());
  }
}
