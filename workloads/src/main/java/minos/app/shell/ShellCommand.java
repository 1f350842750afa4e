package minos.app.shell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.app.shell.cluster.ClusterStatus;
import minos.app.shell.cluster.ConnectedCluster;
import minos.app.shell.cluster.EmbeddedCluster;
import minos.app.shell.cluster.ShellCluster;
import minos.app.shell.verb.ShellSession;
import minos.app.shell.verb.VerbResult;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cluster.ClusterFailed;
import minos.node.config.LogAndSecurityOptions;
import minos.node.net.HostPort;
import minos.secure.Credentials;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos shell}: runs commands on a cluster of the reference store. */
@Command(
    name = "shell",
    header = "Run commands on a cluster of the reference store.",
    description = {
      "",
      "Starts a cluster, or connects to a running one. Reads commands from the terminal, a "
          + "pipe or a file. The command help lists them.",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes for commands from a pipe or a file:%n",
    exitCodeList = {
      "0:every command succeeded",
      "2:the outcome of a command is unknown, and no command failed",
      "254:bad arguments",
      "255:a command failed, or Minos itself failed"
    },
    footer = {
      "  minos shell",
      "  minos shell --connect 127.0.0.1:7101,127.0.0.1:7102,127.0.0.1:7103",
      "  printf 'put x 1\\nkill\\nget x\\n' | minos shell --nodes 3"
    })
public final class ShellCommand implements Callable<Integer> {
  private static final int NODES_MAX = 99;

  private final Console console;
  private final InputStream input;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "5",
      description = "Number of servers to start (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Data folder of the servers; existing data is used (default: a temporary folder).")
  private @Nullable Path dataFolder;

  @Option(
      names = "--connect",
      paramLabel = "HOST:PORT",
      split = ",",
      description = "Connect to the cluster of these servers instead of starting one.")
  private List<String> seedAddresses = new ArrayList<>();

  @Option(
      names = "--tls-cert",
      paramLabel = "FILE",
      description = "Client certificate (PEM), for servers that use TLS.")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "Private key of the certificate (PEM, PKCS#8).")
  private @Nullable Path key;

  @Option(
      names = "--tls-ca",
      paramLabel = "FILE",
      description = "Certificate authority of the servers (PEM).")
  private @Nullable Path caFile;

  @Option(
      names = "--client-token-file",
      paramLabel = "FILE",
      description = "File with the token that the servers require.")
  private @Nullable Path tokenFile;

  /**
   * Creates the command.
   *
   * @param input source of the commands, unless there is a terminal
   */
  public ShellCommand(Console console, InputStream input) {
    this.console = console;
    this.input = input;
  }

  @Override
  public Integer call() throws BadArguments, ClusterFailed, IOException {
    BadArguments.unless(
        nodes >= 1 && nodes <= NODES_MAX, "--nodes " + nodes + ": must be 1 to " + NODES_MAX);
    BadArguments.unless(
        seedAddresses.isEmpty() || dataFolder == null, "--connect and --data cannot be combined");
    boolean hasCredentials =
        tokenFile != null || certificate != null || key != null || caFile != null;
    BadArguments.unless(
        !seedAddresses.isEmpty() || !hasCredentials,
        "--tls-... and --client-token-file need --connect");
    // The launcher script sets minos.keyboard if the standard input is a terminal.
    boolean isInteractive = console.live() && Boolean.getBoolean("minos.keyboard");
    try (ShellCluster cluster = openCluster()) {
      Thread shutdownHook = new Thread(() -> closeQuietly(cluster), "end-of-shell");
      Runtime.getRuntime().addShutdownHook(shutdownHook);
      try {
        return isInteractive ? runInteractively(cluster) : runScript(cluster);
      } finally {
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
      }
    }
  }

  private ShellCluster openCluster() throws BadArguments, ClusterFailed {
    if (!seedAddresses.isEmpty()) {
      List<HostPort> servers = new ArrayList<>();
      for (String server : seedAddresses) {
        servers.add(ArgumentChecks.parseOrReject("--connect: ", () -> HostPort.parse(server)));
      }
      return ConnectedCluster.connect(servers, credentials());
    }
    return EmbeddedCluster.start(nodes, Optional.ofNullable(dataFolder), console::complain);
  }

  private Credentials credentials() throws BadArguments {
    Optional<LogAndSecurityOptions.TlsFiles> tls = Optional.empty();
    if (certificate != null && key != null && caFile != null) {
      tls = Optional.of(new LogAndSecurityOptions.TlsFiles(certificate, key, caFile));
    } else if (certificate != null || key != null || caFile != null) {
      throw new BadArguments("--tls-cert, --tls-key and --tls-ca must be given together");
    }
    try {
      return new LogAndSecurityOptions(
              /* eventFile= */ Optional.empty(),
              tls,
              Optional.ofNullable(tokenFile),
              /* notes= */ List.of(),
              /* acceptsFaultCommands= */ false)
          .loadCredentials();
    } catch (IOException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  /** Stops the servers if Minos is terminated from outside. */
  private static void closeQuietly(ShellCluster cluster) {
    try {
      cluster.close();
    } catch (ClusterFailed e) {
      // Minos is exiting, so there is nowhere to report this.
    }
  }

  private int runInteractively(ShellCluster cluster) throws IOException {
    try (Prompt prompt = Prompt.open(cluster);
        ShellSession session =
            new ShellSession(cluster, prompt::printLine, /* interactive= */ true)) {
      prompt.printLine(awaitLeaderForBanner(cluster));
      prompt.run(session);
    }
    return ExitCode.VALID;
  }

  private int runScript(ShellCluster cluster) throws IOException {
    String unusedBanner = awaitLeaderForBanner(cluster); // a script needs only the wait
    try (ShellSession session = new ShellSession(cluster, console::say, /* interactive= */ false)) {
      ShellInterpreter interpreter = new ShellInterpreter(session, console::say);
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8));
      int worstExitCode = ExitCode.VALID;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        console.say(Prompt.TEXT + line);
        VerbResult result = interpreter.run(line);
        if (result instanceof VerbResult.Quit) {
          break;
        }
        worstExitCode = Math.max(worstExitCode, exitCode(result));
      }
      return worstExitCode;
    }
  }

  private static int exitCode(VerbResult result) {
    return switch (result) {
      case VerbResult.Ok ok -> ExitCode.VALID;
      case VerbResult.Quit quit -> ExitCode.VALID;
      case VerbResult.Unknown unknown -> ExitCode.UNKNOWN;
      case VerbResult.Failed failed -> ExitCode.FAILED;
    };
  }

  private static String awaitLeaderForBanner(ShellCluster cluster) {
    String servers =
        switch (cluster) {
          case EmbeddedCluster embedded -> embedded.addresses().size() + " servers in this process";
          case ConnectedCluster connected -> connected.addresses().size() + " servers";
        };
    String leader =
        ClusterStatus.await(cluster, ClusterStatus::leader)
            .map(status -> status.self() + " is leader")
            .orElse("no leader");
    return servers + ", " + leader + "; type help for the commands, quit to end";
  }
}
