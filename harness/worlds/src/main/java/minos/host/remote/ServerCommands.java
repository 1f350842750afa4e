package minos.host.remote;

import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;
import minos.local.ShellText;
import minos.log.MinosLog;
import minos.text.Sha256;

/**
 * Runs a store description's commands on a host, and registers their heal scripts with the host's
 * watchdog, which runs them if Minos dies. {@link FaultNotInjected} stands for any failed command
 * on the host.
 */
record ServerCommands(RemoteHost host) {
  private static final MinosLog LOG = MinosLog.of(ServerCommands.class);
  private static final Duration CONTEXT_TIMEOUT = Duration.ofSeconds(15);

  /** Lets the remote timeout fire first; killing ssh or kubectl would leave the command running. */
  private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(3);

  /** How a {@link HostLease#wrapInLeaseCheck} script exits once the watchdog has begun to heal. */
  private static final int NO_LEASE_EXIT_CODE = 125;

  private static final String CONTEXT_HEADER = "minos: context\n";

  /**
   * Prints a command's execution context: a line each for its container (identified by its first
   * mount), user and groups, and then its environment. Needs only sh.
   */
  private static final String CONTEXT_SCRIPT =
      """
      printf %%s '%s'
      read -r line </proc/self/mountinfo && printf '%%s\\n' "$line"
      while read -r key first rest; do
        case $key in Uid:) printf %%s: "$first" ;; Gid:) echo "$first" ;; Groups:) echo $first $rest ;; esac
      done </proc/self/status
      export PWD && export -p
      """
          .formatted(CONTEXT_HEADER);

  /** Runs a command in the server's environment; see {@link minos.host.Host#runInServerEnv}. */
  CommandResult run(Duration limit, List<String> command) {
    try {
      return host.access()
          .runInServerEnv(
              limit.plus(TIMEOUT_MARGIN),
              withTimeout("timeout -k 1 " + Math.max(1, limit.toSeconds()), command));
    } catch (FaultNotInjected e) {
      return new CommandResult(NO_LEASE_EXIT_CODE, String.valueOf(e.getMessage()));
    }
  }

  private List<String> withTimeout(String timeoutCommand, List<String> command)
      throws FaultNotInjected {
    if (!host.access().hasServerContainer()) {
      // The watchdog waits for the command, so the heal script always runs after it. "9<&-" keeps
      // the command from inheriting the lock for which the watchdog waits.
      return shellCommand(
          "bash", host.wrapInLeaseCheck(timeoutCommand + " \"$@\" 9<&-; exit"), command);
    }
    // An image may lack sh and timeout, so wrap only a command that needs sh anyway.
    if (!command.getFirst().equals("sh")) {
      return command;
    }
    String useTimeoutIfPresent =
        "%1$s sh -c : 2>/dev/null && exec %1$s \"$@\"; exec \"$@\"".formatted(timeoutCommand);
    return shellCommand("sh", useTimeoutIfPresent, command);
  }

  private static List<String> shellCommand(String shell, String script, List<String> arguments) {
    // The word after the script becomes its $0, and the arguments become "$@".
    return Stream.concat(Stream.of(shell, "-c", script, shell), arguments.stream()).toList();
  }

  /**
   * Stores a heal script on the host, with the container, user and environment in which {@code
   * run_heal} of {@code node.sh} must run it; see {@link minos.host.Host#addPendingHeal}.
   */
  void addPendingHeal(String script) throws FaultNotInjected {
    CommandResult context = run(CONTEXT_TIMEOUT, List.of("sh", "-c", CONTEXT_SCRIPT));
    if (context.isProgramMissing()) {
      return; // With no remote shell, the commands run locally.
    }
    int headerIndex = context.output().indexOf(CONTEXT_HEADER);
    if (!context.succeeded() || headerIndex < 0) {
      throw new FaultNotInjected(host.name() + ": its shell " + context.failureMessage());
    }
    String[] lines =
        context.output().substring(headerIndex + CONTEXT_HEADER.length()).split("\n", 4);
    String containerMount = host.access().hasServerContainer() ? lines[0] : "";
    boolean isContainerVisible =
        host.run(host.nodeFunctionCommand("root_of " + ShellText.quote(containerMount)))
            .succeeded();
    if (!isContainerVisible) {
      LOG.warn(
          "{}: the pod has no shareProcessNamespace, so if Minos is killed now, run this there: {}",
          host.name(),
          script);
      return;
    }
    String user = lines[1];
    String groups = lines[2];
    String exports = lines[3];
    String healFileContent =
        "%s\n%s\n%s\ncommand eval %s 2>/dev/null; cd \"$PWD\" || exit\n%s\n"
            .formatted(containerMount, user, groups, ShellText.quote(exports), script);
    // The environment may contain passwords, so only root may read the file.
    host.runOrFail(
        "umask 077; mkdir -p %s/heals && printf %%s %s >%s && sync %3$s %1$s/heals"
            .formatted(host.folder(), ShellText.quote(healFileContent), healFile(script)));
  }

  void removePendingHeal(String script) throws FaultNotInjected {
    host.runOrFail("rm -f " + healFile(script));
  }

  private String healFile(String script) {
    return host.folder() + "/heals/" + HexFormat.of().formatHex(Sha256.of(script));
  }
}
