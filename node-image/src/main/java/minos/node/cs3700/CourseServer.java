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
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftRules;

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
}
