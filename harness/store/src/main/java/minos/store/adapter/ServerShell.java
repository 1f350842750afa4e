package minos.store.adapter;

import minos.cluster.FaultNotInjected;
import minos.store.request.TextTemplate;

/** Runs the shell commands of a store description for one of the servers. */
interface ServerShell {
  /**
   * Runs a command and waits for its end.
   *
   * @param command with placeholders for the server
   * @param node name of the server
   */
  Finished run(TextTemplate command, String node);

  /** See {@link minos.host.Host#addPendingHeal}. */
  default void addPendingHeal(TextTemplate heal, String node) throws FaultNotInjected {}

  /** See {@link minos.host.Host#removePendingHeal}. */
  default void removePendingHeal(TextTemplate heal, String node) throws FaultNotInjected {}

  /**
   * A command that has ended.
   *
   * @param command as it ran, without placeholders
   * @param problem such as {@code exit code 1}; empty if it succeeded
   * @param output what it printed, in one line
   */
  record Finished(String command, String problem, String output) {
    private static final int QUOTED_MAX = 300;

    /** Quotes the end of a long output, because programs report errors there. */
    static String quoted(String output) {
      String line = output.strip().replaceAll("\\s+", " ");
      return line.length() > QUOTED_MAX
          ? "... " + line.substring(line.length() - QUOTED_MAX)
          : line;
    }

    boolean succeeded() {
      return problem.isEmpty();
    }

    @Override
    public String toString() {
      return "'%s' %s%s"
          .formatted(
              command,
              succeeded() ? "succeeded" : "failed with " + problem,
              output.isEmpty() ? "" : ": " + output);
    }
  }
}
