package minos.node.cs3700;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.node.memory.InMemoryServerOptions;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftRules;
import minos.raft.RaftTimeouts;

/**
 * Runs a {@link CourseReplica} (course CS3700) as a process with one thread and one UDP socket. All
 * messages pass through the course's network simulator.
 */
public final class CourseServer {
  private static final int MAX_DATAGRAM_BYTES = 65_507;

  /**
   * The maximum size of a batch of log entries, which must fit into a datagram when it is encoded
   * as base64 and JSON.
   */
  private static final int BATCH_BYTES = 24 << 10;

  /**
   * The clock drift bound for leases; the real drift is smaller, since all replicas run on one
   * machine.
   */
  private static final double LEASE_DRIFT = 0.1;

  private final InetSocketAddress simulatorAddress;
  private final Consumer<String> log;
  private final DatagramChannel channel;
  private final Selector selector;
  private final CourseReplica replica;
  private final ByteBuffer buffer = ByteBuffer.allocate(MAX_DATAGRAM_BYTES);

  private CourseServer(CourseOptions options, RaftRules rules, Consumer<String> log)
      throws IOException {
    this.log = log;
    this.simulatorAddress = new InetSocketAddress(InetAddress.getLoopbackAddress(), options.port());
    this.channel = DatagramChannel.open();
    this.selector = Selector.open();
    channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), /* port= */ 0));
    channel.configureBlocking(false);
    channel.register(selector, SelectionKey.OP_READ);
    long now = System.nanoTime();
    this.replica = new CourseReplica(config(options, /* seed= */ now), rules, now, this::send);
  }

  static RaftConfig config(CourseOptions options, long seed) {
    List<NodeId> servers = new ArrayList<>(List.of(new NodeId(options.id())));
    options.peerIds().forEach(other -> servers.add(new NodeId(other)));
    return options
        .server()
        .config(servers.getFirst(), servers, BATCH_BYTES, seed)
        .withWindowBytes(BATCH_BYTES)
        .withLeases(LEASE_DRIFT)
        .withFewerMessages();
  }

  /**
   * Runs until the process ends.
   *
   * @param log receives a line for each invalid message
   * @throws IOException if the socket cannot be opened
   */
  public static void run(CourseOptions options, RaftRules rules, Consumer<String> log)
      throws IOException {
    CourseServer server = new CourseServer(options, rules, log);
    server.replica.sendHello();
    while (true) {
      server.pollOnce();
    }
  }

  private void pollOnce() throws IOException {
    long waitNanos = replica.nextDeadlineNanos() - System.nanoTime();
    if (waitNanos > 0) {
      long waitMillis = 1 + TimeUnit.NANOSECONDS.toMillis(waitNanos); // 0 would wait forever
      selector.select(key -> {}, waitMillis);
    }
    replica.tick(System.nanoTime());
    buffer.clear();
    while (channel.receive(buffer) != null) {
      receive(new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8));
      buffer.clear();
      replica.tick(System.nanoTime());
    }
  }

  private void receive(String message) {
    try {
      replica.receive(message);
    } catch (IllegalArgumentException e) {
      log.accept("ignored an invalid message: " + e.getMessage());
    }
  }

  private void send(String message) {
    try {
      int unused =
          channel.send(ByteBuffer.wrap(message.getBytes(StandardCharsets.UTF_8)), simulatorAddress);
    } catch (IOException e) {
      log.accept("could not send a message: " + e.getMessage());
    }
  }

  /**
   * The command line for running under the simulator of the university course CS3700: Minos
   * options, then {@code --cs3700}, then the course simulator's arguments.
   *
   * @param port the simulated network's loopback port
   * @param peerIds the ids of the other replicas
   */
  public record CourseOptions(
      int port, String id, List<String> peerIds, InMemoryServerOptions server) {
    /** The flag that selects CS3700 mode. */
    public static final String FLAG = "--cs3700";

    private static final int PORT_MAX = 65_535;

    /**
     * The default timeouts tolerate lost heartbeats. More frequent heartbeats would lower the score
     * that the course's simulator awards.
     */
    private static final InMemoryServerOptions DEFAULTS =
        new InMemoryServerOptions(
            /* flaw= */ Optional.empty(),
            RaftTimeouts.ofMillis(/* electionMin= */ 450, /* heartbeat= */ 150));

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException with a one-line message for the user
     */
    public static CourseOptions parse(List<String> arguments) {
      int flagIndex = arguments.indexOf(FLAG);
      List<String> simulatorArguments = arguments.subList(flagIndex + 1, arguments.size());
      if (simulatorArguments.size() < 2) {
        throw new IllegalArgumentException(
            FLAG
                + " needs a port, an id and the ids of the other replicas: "
                + FLAG
                + " 8000 0000 0001 0002");
      }
      InMemoryServerOptions server = DEFAULTS.withOverrides(arguments.subList(0, flagIndex), FLAG);
      long port = InMemoryServerOptions.parsePositive(simulatorArguments.getFirst());
      if (port > PORT_MAX) {
        throw new IllegalArgumentException(FLAG + " " + port + ": not a port number");
      }
      return new CourseOptions(
          (int) port,
          /* id= */ simulatorArguments.get(1),
          List.copyOf(simulatorArguments.subList(2, simulatorArguments.size())),
          server);
    }
  }
}
