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
 * Runs the shell commands of a store description for a server: on its host, where its data and
 * tools are; on this machine, in the folder of the description, if it has no host of its own, or no
 * shell there.
 *
 * @param inside the servers under the addresses at which they reach one another
 * @param fromHere the same, as this machine reaches them
 */
record ServerShell(
    Function<String, Optional<Host>> hosts,
    List<ServerLocation> inside,
    List<ServerLocation> fromHere,
    RequestSender sender) {
  /** The time limit of a command; long enough to compact or copy much data. */
  static final Duration LIMIT = Duration.ofSeconds(30);

  /** Runs a command with placeholders for a server, and waits for its end. */
  Finished run(TextTemplate command, String node) {
    Optional<Host> host = hosts.apply(node);
    if (host.isEmpty()) {
      return runHere(command, node);
    }
    String text = script(command, node);
    // A command may fail like a missing shell, so that is found out first.
    if (host.get().runBesideServer(LIMIT, "sh", "-c", ":").lacksProgram()) {
      return command.placeholders().contains(Placeholders.DATA)
          ? new Finished(
              text, "the command uses {data}, so it needs 'sh' in the image, which has none", "")
          : runHere(command, node);
    }
    CommandResult result = host.get().runBesideServer(LIMIT, "sh", "-c", text);
    return Finished.exited(text, result.exit(), result.output());
  }

  private Finished runHere(TextTemplate command, String node) {
    ServerLocation server = ClusterPlaceholders.find(fromHere, node);
    String text = command.asScript().fill(Placeholders.ofClient(server, List.of(command)));
    RequestResult result = sender.run(List.of("sh", "-c", text), LIMIT);
    return result instanceof RequestResult.Answer answer
        ? Finished.exited(text, answer.status(), answer.text() + " " + answer.errors())
        : new Finished(text, result.inWords(), "");
  }

  /** See {@link Host#addPendingHeal}. */
  void addPendingHeal(TextTemplate heal, String node) throws FaultNotInjected {
    Optional<Host> host = hosts.apply(node);
    if (host.isPresent()) {
      host.get().addPendingHeal(script(heal, node));
    }
  }

  /** See {@link Host#removePendingHeal}. */
  void removePendingHeal(TextTemplate heal, String node) throws FaultNotInjected {
    Optional<Host> host = hosts.apply(node);
    if (host.isPresent()) {
      host.get().removePendingHeal(script(heal, node));
    }
  }

  private String script(TextTemplate command, String node) {
    return command.asScript().fill(Placeholders.values(ClusterPlaceholders.find(inside, node)));
  }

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
    static Finished exited(String command, int exit, String output) {
      String line = output.strip().replaceAll("\\s+", " ");
      String end =
          line.length() > QUOTED_MAX ? "... " + line.substring(line.length() - QUOTED_MAX) : line;
      return new Finished(command, exit == 0 ? "" : "exit code " + exit, end);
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
