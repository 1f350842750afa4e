package minos.cli;

/**
 * A command that another module adds, found by {@link java.util.ServiceLoader}. This keeps the
 * harness independent of the reference store.
 */
public interface Subcommand {
  /**
   * The name of the parent command: {@code bench} for a benchmark, empty for a top-level command.
   */
  default String parent() {
    return "";
  }

  /**
   * Creates the command: a {@code Callable<Integer>} annotated with picocli's {@code @Command}. It
   * prints to the console and returns an {@link ExitCode}. If it throws {@link BadArguments} or
   * {@link minos.cluster.ClusterFailed}, Minos prints the message as one line.
   */
  Object command(Console console);
}
