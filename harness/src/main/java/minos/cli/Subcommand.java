package minos.cli;

/**
 * A command that another module adds, found by {@link java.util.ServiceLoader}. The harness itself
 * does not know the reference store.
 */
public interface Subcommand {
  /**
   * The name of the parent command: {@code bench} for a benchmark, empty for a top-level command.
   */
  default String parent() {
    return "";
  }

  /**
   * Creates the command: a {@code Callable<Integer>} whose class has picocli's {@code @Command}. It
   * prints to the console and returns an {@link ExitCode}. The message of a {@link BadArguments} or
   * {@link minos.cluster.ClusterFailed} that it throws is printed as one line.
   */
  Object command(Console console);
}
