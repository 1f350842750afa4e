package minos.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import minos.check.Checker;
import minos.check.linear.Linearizability;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.cluster.SystemUnderTest;
import minos.cluster.UnexpectedReplyException;
import minos.cluster.VersionedSystems;
import minos.cluster.World;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.history.Op;
import minos.model.Register;
import minos.run.Workload;
import minos.sim.InMemoryRegisterSystem;
import minos.time.Time;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * A shell in which Minos knows one workload and one system: both real, but small.
 *
 * @param obstacle why there are no containers; empty if there are
 */
public record TestCommandLine(Optional<String> obstacle) {

  static final Workload REGISTERS = new Registers();

  /** What a command left behind. */
  public record Result(int code, String out, String err) {}

  public static TestCommandLine withoutDocker() {
    return new TestCommandLine(Optional.of("no Docker engine responds"));
  }

  public static TestCommandLine withDocker() {
    return new TestCommandLine(Optional.empty());
  }

  public Result run(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(err), false, false, 100);
    int code = Main.execute(console, extensions(), arguments);
    return new Result(code, out.toString(), err.toString());
  }

  /** Every command, as picocli sees it. */
  CommandLine commands() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return Main.fullCommandLine(new Console(nowhere, nowhere, false, false, 100), extensions());
  }

  private InstalledExtensions extensions() {
    return new Given(
        List.of(new Registers()),
        List.of(new Memory(obstacle)),
        List.of(new Echo(""), new Echo("bench"), console -> new Bench()));
  }

  /** A parent command that is found after its subcommand. */
  @Command(name = "bench", header = "Has benchmarks.", mixinStandardHelpOptions = true)
  private static final class Bench {}

  private record Given(
      List<Workload> workloads, List<SystemUnderTest> systems, List<Subcommand> subcommands)
      implements InstalledExtensions {
    @Override
    public List<VersionedSystems> versionedSystems() {
      return List.of(new Versions());
    }
  }

  /** The store kv, whose version 1.0 is known for whatever a run finds in register. */
  private record Versions() implements VersionedSystems {
    @Override
    public Map<String, String> summaries() {
      return Map.of("kv@1.0", "known bug: all is wrong");
    }

    @Override
    public Optional<SystemUnderTest> find(String name) {
      if (name.startsWith("kv@") && !name.equals("kv@1.0")) {
        throw new IllegalArgumentException("unknown version (known: 1.0)");
      }
      return name.startsWith("kv") ? Optional.of(new Version()) : Optional.empty();
    }
  }

  private record Version() implements SystemUnderTest {
    @Override
    public String name() {
      return "kv@1.0";
    }

    @Override
    public int minNodes() {
      return 3;
    }

    @Override
    public String summary() {
      return "a map";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.SIM);
    }

    @Override
    public Map<String, String> defaultOptions() {
      return Map.of(
          "nodes", "3",
          "time", "2s",
          "keys", "1",
          "set", "availability=0.1,colour=red",
          "faults", "kill",
          "latency", "500ms");
    }

    @Override
    public Optional<KnownBug> explain(ObservedViolation violation) {
      return Optional.of(new KnownBug("all is wrong", "https://example.org/1"));
    }

    @Override
    public Cluster start(Setup setup, Time time) {
      return new InMemoryRegisterSystem().start(setup, time);
    }
  }

  /** A command from another module. */
  private record Echo(String parent) implements Subcommand {
    @Override
    public Object command(Console console) {
      return new EchoCommand(console);
    }
  }

  @Command(name = "echo", description = "Says it again.", mixinStandardHelpOptions = true)
  private static final class EchoCommand implements Callable<Integer> {
    private final Console console;

    @Parameters private String word = "";

    EchoCommand(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() throws BadArguments {
      if (word.equals("nothing")) {
        throw new BadArguments("echo takes something, not nothing");
      }
      console.say(word);
      return ExitCode.UNKNOWN;
    }
  }

  /** Reads, and writes that never repeat. */
  private record Registers() implements Workload {
    @Override
    public String name() {
      return "register";
    }

    @Override
    public String summary() {
      return "reads and writes";
    }

    @Override
    public Map<String, String> settings() {
      return Map.of("colour", "changes nothing");
    }

    @Override
    public Generator generator(Options options) {
      return Generators.draw(
          new Seed(options.seed()),
          (number, seed) ->
              number % 2 == 0
                  ? new Invocation("write", number % options.keys(), number)
                  : new Invocation("read", number % options.keys(), null));
    }

    @Override
    public Generator finalGenerator(Options options) {
      return Generators.once(new Invocation("read", 0L, null));
    }

    @Override
    public Checker checker(Options options) {
      return new Linearizability(new Register());
    }
  }

  private record Memory(Optional<String> obstacle) implements SystemUnderTest {
    @Override
    public String name() {
      return "raft-kv";
    }

    @Override
    public boolean needsMajority() {
      return true;
    }

    @Override
    public String summary() {
      return "a map";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.SIM, World.DOCKER);
    }

    @Override
    public Map<String, String> flaws() {
      return Map.of(
          "RD01", "reads are stale",
          "BOOM", "the cluster does not come up",
          "ODD", "a read gets the answer to a write",
          "PULL", "its containers do not come up");
    }

    @Override
    public Map<String, Set<String>> sights() {
      return Map.of("RD01", Set.of("clients"));
    }

    @Override
    public Optional<String> unavailable(World world) {
      return world == World.DOCKER ? obstacle : Optional.empty();
    }

    @Override
    public Cluster start(Setup setup, Time time) throws ClusterFailed {
      if (setup.deployment().flaws().contains("BOOM")) {
        throw new ClusterFailed("port 7000 is in use; stop what listens there");
      }
      if (setup.deployment().flaws().contains("PULL")
          && setup.deployment().world() == World.DOCKER) {
        throw new ClusterFailed("the image cannot be pulled");
      }
      Cluster map = new InMemoryRegisterSystem().start(setup, time);
      return setup.deployment().flaws().contains("ODD") ? withOddAnswers(map, time) : map;
    }

    private static Cluster withOddAnswers(Cluster map, Time time) {
      Client odd =
          new Client() {
            @Override
            public void invoke(Op op, Consumer<Completion> done) {
              time.after(
                  1,
                  () -> {
                    throw new UnexpectedReplyException("the answer to a write");
                  });
            }

            @Override
            public void close() {}
          };
      return (Cluster)
          Proxy.newProxyInstance(
              Cluster.class.getClassLoader(),
              new Class<?>[] {Cluster.class},
              (proxy, method, arguments) ->
                  method.getName().equals("open") ? odd : method.invoke(map, arguments));
    }
  }
}
