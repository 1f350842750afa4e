package minos.store.adapter;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.host.cluster.ServerLocation;
import minos.local.CommandResult;
import minos.store.description.ClusterPlaceholders;
import minos.store.request.Placeholders;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.store.request.TextTemplate;

/**
 * Runs a store description's shell commands on the server's host, where its data and tools are.
 * Without a separate host or a shell there, runs them locally in the description's folder.
 *
 * @param hosts maps a node to its host; empty if it has no separate host
 * @param internalLocations the servers' addresses as seen by their peers
 * @param externalLocations the servers' addresses as seen from this machine
 */
record ServerShell(
    Function<String, Optional<Host>> hosts,
    List<ServerLocation> internalLocations,
    List<ServerLocation> externalLocations,
    RequestSender sender) {
  /** The time limit of a command; long enough to compact or copy much data. */
  static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

  /** Fills in a command's placeholders for a server, and runs it to completion. */
  FinishedCommand run(TextTemplate command, String node) {
    Optional<Host> host = hosts.apply(node);
    if (host.isEmpty()) {
      return runLocally(command, node);
    }
    String text = scriptForHost(command, node);
    // Check for the shell first, since a failing command can look like a missing shell.
    CommandResult shellCheck = host.get().runInServerEnv(COMMAND_TIMEOUT, "sh", "-c", ":");
    if (shellCheck.isProgramMissing()) {
      return command.placeholders().contains(Placeholders.DATA)
          ? FinishedCommand.failed(
              text, "the command uses {data}, so it needs 'sh' in the image, which has none")
          : runLocally(command, node);
    }
    CommandResult result = host.get().runInServerEnv(COMMAND_TIMEOUT, "sh", "-c", text);
    return FinishedCommand.exited(text, result.exitCode(), result.output(), /* errors= */ "");
  }

  private FinishedCommand runLocally(TextTemplate command, String node) {
    ServerLocation server = ClusterPlaceholders.find(externalLocations, node);
    String text = command.asScript().fill(Placeholders.clientValues(server, List.of(command)));
    RequestResult result = sender.runCommand(List.of("sh", "-c", text), COMMAND_TIMEOUT);
    return result instanceof RequestResult.Answer answer
        ? FinishedCommand.exited(text, answer.status(), answer.text(), answer.errors())
        : FinishedCommand.failed(text, result.describe());
  }

  /** Registers a command that the host's watchdog, if any, runs to heal a fault if Minos dies. */
  void addPendingHeal(TextTemplate heal, String node) throws FaultNotInjected {
    Optional<Host> host = hosts.apply(node);
    if (host.isPresent()) {
      host.get().addPendingHeal(scriptForHost(heal, node));
    }
  }

  /** Undoes {@link #addPendingHeal}. */
  void removePendingHeal(TextTemplate heal, String node) throws FaultNotInjected {
    Optional<Host> host = hosts.apply(node);
    if (host.isPresent()) {
      host.get().removePendingHeal(scriptForHost(heal, node));
    }
  }

  private String scriptForHost(TextTemplate command, String node) {
    return command
        .asScript()
        .fill(Placeholders.values(ClusterPlaceholders.find(internalLocations, node)));
  }

  /**
   * A command that has ended.
   *
   * @param command the command with its placeholders filled in
   * @param problem why it failed, such as {@code exit code 1}; empty if it succeeded
   * @param output what it printed, in one line
   * @param answer its whole standard output; on a separate host, also its standard error
   */
  record FinishedCommand(String command, String problem, String output, String answer) {
    private static final int OUTPUT_CHARS_MAX = 300;

    /** Keeps only the end of a long output, because programs report errors there. */
    static FinishedCommand exited(String command, int exitCode, String answer, String errors) {
      String line = (answer + " " + errors).strip().replaceAll("\\s+", " ");
      String tail =
          line.length() > OUTPUT_CHARS_MAX
              // Drops a word that is cut off, since the masker would not know the end of a secret.
              ? "... " + line.substring(line.length() - OUTPUT_CHARS_MAX).replaceFirst("^\\S* ", "")
              : line;
      return new FinishedCommand(
          command, exitCode == 0 ? "" : "exit code " + exitCode, tail, answer);
    }

    static FinishedCommand failed(String command, String problem) {
      return new FinishedCommand(command, problem, /* output= */ "", /* answer= */ "");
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
