package minos.client.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import minos.client.CallOutcome;
import minos.client.ClientCall;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.kv.Command;
import minos.kv.Command.Change;
import minos.kv.Reply;
import minos.kv.StateQuery;
import minos.raft.NodeId;
import minos.secure.Credentials;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.TrafficCounters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

/** Tests the client against a real socket; the test writes the responses itself. */
@DisplayName("A client over sockets")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SocketClientTest {
  private static final NodeId N1 = new NodeId("n1");
  private static final Change PUT = new Change.Put("x", "1");

  /** Never reached by itself, however slow the machine is. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final LinkedBlockingQueue<CallOutcome> outcomes = new LinkedBlockingQueue<>();
  private final AtomicLong skippedNanos = new AtomicLong();
  private ServerSocket server;
  private SocketClient client;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    server.setSoTimeout(5000);
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
    client =
        new SocketClient(
            Map.of(N1, address),
            Credentials.NONE,
            LIMIT,
            1,
            () -> System.nanoTime() + skippedNanos.get());
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    server.close();
  }

  @Test
  void keeps_one_connection_for_all_its_calls() throws Exception {
    client.call(new ClientCall.Read(new StateQuery.Get("x"), false), outcomes::add);
    try (Socket socket = server.accept()) {
      FrameStream stream = new FrameStream(socket, socket, 64 << 10, new TrafficCounters());
      Frame hello = stream.read(Frame.MAX_HELLO_BYTES);
      answer(stream, new Reply.Value(Optional.of("a")));
      CallOutcome first = outcome();
      client.call(new ClientCall.Read(new StateQuery.Get("x"), false), outcomes::add);
      answer(stream, new Reply.Value(Optional.of("b")));
      CallOutcome second = outcome();

      assertEquals(new Frame.Hello(Optional.empty(), Optional.of(N1)), hello);
      assertEquals(new CallOutcome.Ok(new Reply.Value(Optional.of("a"))), first);
      assertEquals(new CallOutcome.Ok(new Reply.Value(Optional.of("b"))), second);
    }
  }

  @Test
  void says_rejected_when_nobody_could_be_reached() throws Exception {
    server.close();

    client.call(new ClientCall.Change(PUT), outcomes::add);
    passLimit();

    assertInstanceOf(CallOutcome.Rejected.class, outcome());
  }

  @Test
  void says_indeterminate_when_a_change_left_and_no_answer_came() throws Exception {
    client.call(new ClientCall.Change(PUT), outcomes::add);
    try (Socket socket = server.accept()) {
      FrameStream stream = new FrameStream(socket, socket, 64 << 10, new TrafficCounters());
      assertInstanceOf(Frame.Hello.class, stream.read(Frame.MAX_HELLO_BYTES));
      answer(stream, new Reply.SessionOpened(5));
      Frame change = stream.read(Frame.MAX_BYTES);
      passLimit();

      assertEquals(new Command.InSession(5, 1, 0, PUT), command(change));
      assertInstanceOf(CallOutcome.Indeterminate.class, outcome());
    }
  }

  @Test
  void retries_under_the_same_number_when_its_connection_breaks() throws Exception {
    client.call(new ClientCall.Change(PUT), outcomes::add);
    try (Socket first = server.accept()) {
      FrameStream stream = new FrameStream(first, first, 64 << 10, new TrafficCounters());
      assertInstanceOf(Frame.Hello.class, stream.read(Frame.MAX_HELLO_BYTES));
      answer(stream, new Reply.SessionOpened(5));
      assertInstanceOf(Frame.Ask.class, stream.read(Frame.MAX_BYTES));
    }
    try (Socket second = server.accept()) {
      FrameStream stream = new FrameStream(second, second, 64 << 10, new TrafficCounters());
      assertInstanceOf(Frame.Hello.class, stream.read(Frame.MAX_HELLO_BYTES));
      Frame retry = answer(stream, new Reply.Done());

      assertEquals(new Command.InSession(5, 1, 0, PUT), command(retry));
      assertEquals(new CallOutcome.Ok(new Reply.Done()), outcome());
    }
  }

  @Test
  void ends_its_call_when_it_is_closed_and_takes_no_more() throws Exception {
    client.call(new ClientCall.Change(PUT), outcomes::add);

    client.close();

    assertEquals(new CallOutcome.Indeterminate("the client was closed"), outcome());
    assertThrows(
        IllegalStateException.class, () -> client.call(new ClientCall.Change(PUT), outcomes::add));
  }

  @Test
  void calls_back_once_even_if_the_answer_comes_after_it_was_closed() throws Exception {
    client.call(new ClientCall.Read(new StateQuery.Get("x"), false), outcomes::add);
    try (Socket socket = server.accept()) {
      FrameStream stream = new FrameStream(socket, socket, 64 << 10, new TrafficCounters());
      assertInstanceOf(Frame.Hello.class, stream.read(Frame.MAX_HELLO_BYTES));
      Frame asked = stream.read(Frame.MAX_BYTES);

      client.close();
      client.close();

      assertInstanceOf(Frame.Ask.class, asked);
      assertThrows(IOException.class, () -> stream.read(Frame.MAX_BYTES), "it hangs up");
      assertEquals(new CallOutcome.Indeterminate("the client was closed"), outcome());
      assertEquals(0, outcomes.size());
    }
  }

  @Test
  void has_many_calls_under_way_on_one_connection() throws Exception {
    client.call(new ClientCall.Read(new StateQuery.Get("x"), false), outcomes::add);
    client.call(new ClientCall.Read(new StateQuery.Get("y"), false), outcomes::add);
    try (Socket socket = server.accept()) {
      FrameStream stream = new FrameStream(socket, socket, 64 << 10, new TrafficCounters());
      assertInstanceOf(Frame.Hello.class, stream.read(Frame.MAX_HELLO_BYTES));
      Frame first = stream.read(Frame.MAX_BYTES);
      answer(stream, new Reply.Value(Optional.of("y")));
      CallOutcome answered = outcome();

      assertEquals(new Frame.Ask(new ClientRequest.Read(1, new StateQuery.Get("x"))), first);
      assertEquals(new CallOutcome.Ok(new Reply.Value(Optional.of("y"))), answered);
      assertEquals(0, outcomes.size(), "the first is still open");
    }
  }

  @Test
  void takes_the_next_call_from_within_the_callback() throws Exception {
    CompletableFuture<CallOutcome> second = new CompletableFuture<>();
    client.call(
        new ClientCall.Read(new StateQuery.Get("x"), false),
        first ->
            client.call(new ClientCall.Read(new StateQuery.Get("y"), false), second::complete));
    try (Socket socket = server.accept()) {
      FrameStream stream = new FrameStream(socket, socket, 64 << 10, new TrafficCounters());
      assertInstanceOf(Frame.Hello.class, stream.read(Frame.MAX_HELLO_BYTES));
      answer(stream, new Reply.Value(Optional.empty()));
      answer(stream, new Reply.Value(Optional.of("y")));

      assertEquals(
          new CallOutcome.Ok(new Reply.Value(Optional.of("y"))), second.get(5, TimeUnit.SECONDS));
    }
  }

  /** A client looks at its clock whenever it is called. */
  private void passLimit() {
    skippedNanos.set(LIMIT.toNanos());
    client.call(new ClientCall.Read(new StateQuery.Get("x"), false), later -> {});
  }

  private CallOutcome outcome() throws InterruptedException {
    return Optional.ofNullable(outcomes.poll(5, TimeUnit.SECONDS)).orElseThrow();
  }

  /** Reads the next request, and answers it. */
  private static Frame answer(FrameStream stream, Reply reply) throws IOException {
    Frame frame = stream.read(Frame.MAX_BYTES);
    long id = frame instanceof Frame.Ask(ClientRequest request) ? request.id() : -1;
    stream.write(new Frame.Answer(new ClientResponse.Answered(id, reply)));
    stream.flush();
    return frame;
  }

  private static Command command(Frame frame) {
    if (frame instanceof Frame.Ask(ClientRequest.Propose(long id, Command command))) {
      return command;
    }
    throw new AssertionError("no command: " + frame);
  }
}
