package minos.process.relay;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Disturbance;
import minos.cluster.Grudge;
import minos.cluster.Trouble;
import minos.host.cluster.ServerLocation;
import minos.local.FreePorts;
import minos.process.message.MessageLog;
import minos.process.relay.ConnectionOwners.SocketFinder;
import minos.sighting.SightingLog;
import minos.time.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This process is the node n1, and calls n2. */
@DisplayName("The relay between servers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TcpRelayTest {
  private static final int PATIENCE_MILLIS = 30_000;
  private static final int A_MOMENT_MILLIS = 200;
  private static final Grudge NOT_FROM_N1 = new Grudge(Map.of("n2", Set.of("n1")));

  @TempDir private static Path folder = Path.of(".");

  private final RealTime time = new RealTime();
  private final RelayedMessageLog messages =
      new RelayedMessageLog(new MessageLog(folder), time, List.of("n1", "n2"), new SightingLog());
  private final TcpRelay relay =
      new TcpRelay(
          time,
          List.of("n1", "n2"),
          Optional.empty(),
          1,
          new ConnectionOwners(() -> Map.of("n1", List.of(ProcessHandle.current().pid()))),
          messages);

  private ServerSocket server = new ServerSocket();
  private int link;

  TcpRelayTest() throws IOException {}

  @BeforeEach
  void open() throws IOException {
    assumeTrue(ConnectionOwners.isSupported(), "only Linux tells whose a connection is");
    server.close();
    server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    link = FreePorts.allocate();
    int port = server.getLocalPort();
    ServerLocation site =
        new ServerLocation(
            "n2", 2, "127.0.1.2", Path.of("."), Map.of("peer", 1), Map.of("peer", 2), Set.of());
    relay.ports().openLink(link, site, port);
  }

  @AfterEach
  void close() throws IOException {
    relay.close();
    messages.close();
    server.close();
  }

  @Test
  void keeps_the_address_from_which_a_server_calls() throws IOException {
    InetAddress own = InetAddress.getAllByName("127.0.1.1")[0];
    try (Socket caller = new Socket(InetAddress.getLoopbackAddress(), link, own, 0);
        Socket called = server.accept()) {
      assertEquals(caller.getLocalAddress(), called.getInetAddress());
    }
  }

  @Test
  void carries_what_both_say_and_that_they_have_ended() throws Exception {
    try (Socket caller = call();
        Socket called = server.accept()) {
      say(caller, 'a');
      say(called, 'b');
      caller.shutdownOutput();

      assertEquals('a', hear(called));
      assertEquals('b', hear(caller));
      assertEquals(-1, hear(called));
    }
  }

  @Test
  void reaches_a_server_at_its_own_address_too() throws Exception {
    try (Socket caller = call("127.0.1.2");
        Socket called = server.accept()) {
      say(caller, 'a');

      assertEquals('a', hear(called));
    }
  }

  @Test
  void holds_back_what_a_cut_takes_and_only_that_until_it_is_healed() throws Exception {
    try (Socket caller = call();
        Socket called = server.accept()) {
      relay.drop(NOT_FROM_N1);
      say(caller, 'a');
      say(called, 'b');

      assertEquals('b', hear(caller));
      assertHearsNothing(called);
      relay.heal();
      assertEquals('a', hear(called));
    }
  }

  @Test
  void breaks_connections_where_the_cut_is_to_be_told() throws Exception {
    try (Socket caller = call();
        Socket called = server.accept()) {
      relay.drop(NOT_FROM_N1.in(Grudge.Manner.REJECT));
      say(caller, 'a');

      assertThrows(IOException.class, () -> hear(caller));
      assertThrows(IOException.class, () -> hear(called));
    }
  }

  @Test
  void swallows_one_direction_for_good_if_it_is_half_open() throws Exception {
    try (Socket caller = call();
        Socket called = server.accept()) {
      relay.disturb(new Disturbance(Trouble.HALF_OPEN, Map.of("n2", 1000L)));
      say(caller, 'a');
      assertHearsNothing(called);
      relay.calm();
      say(caller, 'b');
      say(called, 'c');

      assertEquals('c', hear(caller));
      assertHearsNothing(called);
    }
  }

  @Test
  void logs_messages_that_people_can_read_with_their_names() throws Exception {
    try (Socket caller = call();
        Socket called = server.accept()) {
      say(called, 1);
      assertEquals(1, hear(caller), "a binary message");
      caller.getOutputStream().write("GET /votes?term=2 HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
      assertEquals('G', hear(called));
    }
    relay.close();
    messages.close();

    List<String> lines = Files.readAllLines(folder.resolve("messages.jsonl"));
    assertEquals(3, lines.size(), lines::toString);
    assertTrue(lines.get(0).contains("\"wall\":"), lines::toString);
    assertTrue(
        lines
            .get(1)
            .contains("\"source\":\"n1\",\"target\":\"n2\",\"message\":{\"type\":\"GET /votes\""),
        lines::toString);
    assertTrue(lines.get(2).contains("\"event\":\"arrived\""), lines::toString);
  }

  private Socket call() throws IOException {
    return call("127.0.0.1");
  }

  private Socket call(String address) throws IOException {
    Socket socket = new Socket(address, link);
    server.setSoTimeout(PATIENCE_MILLIS);
    return socket;
  }

  private static void say(Socket socket, int letter) throws IOException {
    socket.getOutputStream().write(letter);
  }

  private static int hear(Socket socket) throws IOException {
    socket.setSoTimeout(PATIENCE_MILLIS);
    return socket.getInputStream().read();
  }

  private static void assertHearsNothing(Socket socket) throws IOException {
    socket.setSoTimeout(A_MOMENT_MILLIS);
    assertThrows(SocketTimeoutException.class, () -> socket.getInputStream().read());
  }

  @Test
  void loses_what_a_discarding_cut_has_taken_and_resets_its_connection_in_the_end()
      throws Exception {
    try (Socket caller = call();
        Socket called = server.accept()) {
      relay.drop(NOT_FROM_N1.in(Grudge.Manner.DISCARD));
      say(caller, 'a');
      assertHearsNothing(called);
      assertHearsNothing(caller);
      relay.heal();

      assertThrows(IOException.class, () -> hear(called));
    }
  }

  @Test
  void delivers_held_data_when_it_is_released_even_across_a_later_cut() throws Exception {
    try (Socket caller = call();
        Socket called = server.accept()) {
      relay.disturb(new Disturbance(Trouble.HOLD, Map.of("n2", 1000L)));
      say(caller, 'a');
      assertHearsNothing(called);
      relay.drop(NOT_FROM_N1);
      relay.calm();

      assertEquals('a', hear(called));
      say(caller, 'b');
      assertHearsNothing(called);
    }
  }

  @Test
  void finds_the_same_socket_as_the_table_of_the_kernel_but_none_that_was_closed()
      throws Exception {
    assumeTrue(SocketDiagnostics.INSTANCE.isPresent(), "this kernel does not answer");
    Socket caller = new Socket(server.getInetAddress(), server.getLocalPort());
    InetSocketAddress from = (InetSocketAddress) caller.getLocalSocketAddress();
    InetSocketAddress to = (InetSocketAddress) caller.getRemoteSocketAddress();
    Optional<String> listed =
        new SocketFinder(SocketTable::read)
            .find(end -> end.port() == from.getPort() && end.remotePort() == to.getPort())
            .map(SocketTable.Endpoint::inode);

    assertEquals(
        listed.orElseThrow(),
        SocketDiagnostics.INSTANCE.orElseThrow().inode(from, to).orElseThrow());
    caller.close();
    assertEquals(Optional.empty(), SocketDiagnostics.INSTANCE.orElseThrow().inode(from, to));
  }
}
