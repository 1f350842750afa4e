package minos.node.maelstrom;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.node.json.JsonFields;
import minos.node.maelstrom.MaelstromNode.MaelstromReply;
import minos.node.memory.InMemoryServerOptions;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftRules;
import minos.raft.RaftTimeouts;

/** Runs a {@link MaelstromNode} as a process: one thread reads lines, another handles them. */
public final class MaelstromProcess {
  /** The flag that selects Maelstrom mode. */
  public static final String FLAG = "--maelstrom";

  private static final InMemoryServerOptions DEFAULTS =
      new InMemoryServerOptions(/* flaw= */ Optional.empty(), RaftTimeouts.DEFAULT);

  /** The size limit for the entries in one append request. */
  private static final int BATCH_BYTES = 64 << 10;

  private MaelstromProcess() {}

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException with a one-line message for the user
   */
  public static InMemoryServerOptions parse(List<String> arguments) {
    int flagIndex = arguments.indexOf(FLAG);
    if (flagIndex + 1 < arguments.size()) {
      throw new IllegalArgumentException(
          FLAG + " must come last: " + arguments.get(flagIndex + 1) + " belongs before it");
    }
    return DEFAULTS.withOverrides(arguments.subList(0, flagIndex), FLAG);
  }

  /**
   * Handles messages until end of input.
   *
   * @param log receives a line for each invalid message
   */
  public static void run(
      InMemoryServerOptions options,
      RaftRules rules,
      InputStream in,
      PrintStream out,
      Consumer<String> log)
      throws InterruptedException {
    // An empty element marks the end of the input.
    BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
    Thread.ofPlatform().daemon().name("input").start(() -> read(in, lines, log));
    Optional<String> initLine = lines.take();
    if (initLine.isPresent()) {
      serve(handleInit(JsonFields.of(initLine.get()), options, rules, out), lines, log);
    }
  }

  private static void read(
      InputStream in, BlockingQueue<Optional<String>> lines, Consumer<String> log) {
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.add(Optional.of(line));
      }
    } catch (IOException e) {
      log.accept("reading the input failed: " + e.getMessage());
    }
    lines.add(Optional.empty());
  }

  /** Handles Maelstrom's first message, which names this node and the others. */
  private static MaelstromNode handleInit(
      JsonFields message, InMemoryServerOptions options, RaftRules rules, PrintStream out) {
    JsonFields init = message.object("body");
    NodeId self = new NodeId(init.string("node_id"));
    List<NodeId> servers = init.strings("node_ids").stream().map(NodeId::new).toList();
    long now = System.nanoTime();
    RaftConfig config = options.config(self, servers, BATCH_BYTES, /* seed= */ now);
    MaelstromNode node = new MaelstromNode(config, rules, now, out::println);
    String body = MaelstromReply.ok("init").body(init.rawJson("msg_id"));
    out.println(MaelstromNode.formatLine(self.name(), message.string("src"), body));
    return node;
  }

  private static void serve(
      MaelstromNode node, BlockingQueue<Optional<String>> lines, Consumer<String> log)
      throws InterruptedException {
    while (true) {
      Optional<String> line =
          lines.poll(node.nextDeadlineNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
      node.tick(System.nanoTime());
      if (line == null) {
        continue; // the deadline came first
      }
      if (line.isEmpty()) {
        return; // end of input
      }
      try {
        node.receive(JsonFields.of(line.get()));
      } catch (IllegalArgumentException e) {
        log.accept("ignored an invalid message: " + e.getMessage());
      }
    }
  }
}
