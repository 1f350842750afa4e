package minos.node;

import java.io.IOException;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import minos.node.config.ServerOptions;
import minos.node.cs3700.CourseServer;
import minos.node.cs3700.CourseServer.CourseOptions;
import minos.node.maelstrom.MaelstromProcess;
import minos.node.memory.InMemoryServerOptions;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaws;

/** The entry point of a standalone server process. */
public final class NodeMain {
  private static final int EXIT_BAD_ARGUMENTS = 254;
  private static final int EXIT_FAILED = 255;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private NodeMain() {}

  /** Starts the server; {@code --help} lists the options. */
  public static void main(String[] args) throws InterruptedException {
    List<String> arguments = List.of(args);
    try {
      if (arguments.contains("--help")) {
        System.out.print(ServerOptions.HELP);
      } else if (arguments.contains("--version")) {
        System.out.println("minos-node " + version());
      } else if (arguments.contains(CourseOptions.FLAG)) {
        CourseOptions options = CourseOptions.parse(arguments);
        CourseServer.run(options, rules(options.server().flaw()), NodeMain::printError);
      } else if (arguments.contains(MaelstromProcess.FLAG)) {
        InMemoryServerOptions options = MaelstromProcess.parse(arguments);
        MaelstromProcess.run(
            options, rules(options.flaw()), System.in, System.out, NodeMain::printError);
      } else {
        ServerOptions options = ServerOptions.parse(arguments);
        run(options, Flaws.planted(options.raft().flaws().stream().map(NodeMain::flaw).toList()));
      }
    } catch (IllegalArgumentException | IOException e) {
      printError(String.valueOf(e.getMessage()));
      System.exit(e instanceof IOException ? EXIT_FAILED : EXIT_BAD_ARGUMENTS);
    }
  }

  private static void printError(String line) {
    System.err.println("minos-node: " + line);
  }

  /** The version of this jar; {@code development} outside of a jar. */
  static String version() {
    String version = NodeMain.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** The correct rules of Raft, or those with the flaw (a planted bug) that has this id. */
  private static RaftRules rules(Optional<String> flawId) {
    return Flaws.planted(flawId.stream().map(NodeMain::flaw).toList());
  }

  private static Flaw flaw(String id) {
    String knownIds =
        Flaws.all().stream().map(flaw -> flaw.card().id()).collect(Collectors.joining(", "));
    return Flaws.byId(id)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "--flaw " + id + ": unknown flaw; expected one of " + knownIds));
  }

  private static void run(ServerOptions options, RaftRules rules)
      throws IOException, InterruptedException {
    // The address of a restarted peer may have changed, so do not cache lookups.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    ConsoleLog log = new ConsoleLog(options.id(), System.err);
    log.accept("starting, version " + version() + ", pid " + ProcessHandle.current().pid());
    if (!options.raft().flaws().isEmpty()) {
      log.accept("*** FLAW PLANTED: this server breaks a rule of Raft on purpose *** " + rules);
    }
    KvServer server = KvServer.start(options, rules, log, cause -> die(log, cause));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server, log), "stop"));
    log.accept("listening on " + options.listenAddress());
    new CountDownLatch(1).await(); // until a signal ends the process
  }

  /** Closes the server with a timeout: a disk that hangs must not keep the process alive. */
  private static void stop(KvServer server, ConsoleLog log) {
    Thread closeThread = Thread.ofPlatform().daemon().start(() -> close(server, log));
    try {
      if (!closeThread.join(STOP_TIMEOUT)) {
        log.accept("did not stop within " + STOP_TIMEOUT.toSeconds() + " s; exiting anyway");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void close(KvServer server, ConsoleLog log) {
    try {
      server.close();
      log.accept("stopped");
    } catch (IOException e) {
      log.accept("stopped with an error: " + e);
    }
  }

  /**
   * Halts the process at once, so that a server with suspect disk or memory sends no more messages.
   */
  private static void die(ConsoleLog log, Throwable cause) {
    log.accept("FATAL: " + cause);
    if (!(cause instanceof IOException)) {
      cause.printStackTrace();
    }
    Runtime.getRuntime().halt(EXIT_FAILED);
  }
}
