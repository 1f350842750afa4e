package minos.node;

import java.io.IOException;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import minos.node.config.ServerOptions;
import minos.node.cs3700.CourseOptions;
import minos.node.cs3700.CourseServer;
import minos.node.maelstrom.MaelstromProcess;
import minos.node.memory.InMemoryServerOptions;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaws;

/** Runs a server as a process of its own. */
public final class NodeMain {
  private static final int BAD_ARGUMENTS = 254;
  private static final int FAILED = 255;
  private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

  private NodeMain() {}

  /** Starts the server; {@code --help} lists the options. */
  public static void main(String[] arguments) throws InterruptedException {
    if (List.of(arguments).contains("--help")) {
      System.out.print(ServerOptions.HELP);
      return;
    }
    if (List.of(arguments).contains("--version")) {
      System.out.println("minos-node " + version());
      return;
    }
    if (List.of(arguments).contains(CourseOptions.FLAG)) {
      runForCourse(List.of(arguments));
      return;
    }
    if (List.of(arguments).contains(MaelstromProcess.FLAG)) {
      runForMaelstrom(List.of(arguments));
      return;
    }
    ServerOptions options;
    RaftRules rules;
    try {
      options = ServerOptions.parse(List.of(arguments));
      rules = rules(options.raft().flaws());
    } catch (IllegalArgumentException e) {
      System.err.println("minos-node: " + e.getMessage());
      System.exit(BAD_ARGUMENTS);
      return;
    }
    run(options, rules);
  }

  private static void runForCourse(List<String> arguments) {
    try {
      CourseOptions options = CourseOptions.parse(arguments);
      RaftRules rules = rules(options.server().flaw().stream().toList());
      CourseServer.run(options, rules, line -> System.err.println("minos-node: " + line));
    } catch (IllegalArgumentException e) {
      System.err.println("minos-node: " + e.getMessage());
      System.exit(BAD_ARGUMENTS);
    } catch (IOException e) {
      System.err.println("minos-node: " + e.getMessage());
      System.exit(FAILED);
    }
  }

  private static void runForMaelstrom(List<String> arguments) throws InterruptedException {
    try {
      InMemoryServerOptions options = MaelstromProcess.parse(arguments);
      RaftRules rules = rules(options.flaw().stream().toList());
      MaelstromProcess.run(
          options, rules, System.in, System.out, line -> System.err.println("minos-node: " + line));
    } catch (IllegalArgumentException e) {
      System.err.println("minos-node: " + e.getMessage());
      System.exit(BAD_ARGUMENTS);
    }
  }

  /** The version of this jar; {@code development} outside of a jar. */
  static String version() {
    String version = NodeMain.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  private static RaftRules rules(List<String> flaws) {
    if (flaws.isEmpty()) {
      return RaftRules.OF_THE_PAPER;
    }
    String id = flaws.getFirst();
    return Flaws.named(id)
        .orElseThrow(() -> {
          String known =
              Flaws.all().stream().map(flaw -> flaw.card().id()).collect(Collectors.joining(", "));
          return new IllegalArgumentException("--flaw " + id + ": known are " + known);
        });
  }

  private static void run(ServerOptions options, RaftRules rules) throws InterruptedException {
    // The address of a restarted peer may have changed, so do not cache lookups.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    ConsoleLog log = new ConsoleLog(options.id(), System.err);
    log.accept("starting, version " + version() + ", pid " + ProcessHandle.current().pid());
    if (!options.raft().flaws().isEmpty()) {
      log.accept("*** FLAW PLANTED: this server breaks a rule of Raft on purpose *** " + rules);
    }
    try {
      KvServer server = KvServer.start(options, rules, log, why -> die(log, why));
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server, log), "stop"));
      log.accept("listening on " + options.listensAt());
    } catch (IOException e) {
      System.err.println("minos-node: " + e.getMessage());
      System.exit(FAILED);
    }
    new CountDownLatch(1).await(); // until a signal ends the process
  }

  /**
   * Closes the server, but not longer than a limit: a disk that hangs must not keep the process
   * alive.
   */
  private static void stop(KvServer server, ConsoleLog log) {
    Thread closing = Thread.ofPlatform().daemon().start(() -> close(server, log));
    try {
      if (!closing.join(STOP_LIMIT)) {
        log.accept("did not stop within " + STOP_LIMIT.toSeconds() + " s; exiting anyway");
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
   * Ends the process at once: if disk or memory cannot be trusted, the server must not send
   * messages.
   */
  private static void die(ConsoleLog log, Throwable why) {
    log.accept("FATAL: " + why);
    if (!(why instanceof IOException)) {
      why.printStackTrace();
    }
    Runtime.getRuntime().halt(FAILED);
  }
}
