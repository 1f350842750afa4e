package minos.node.net;

import static minos.node.TestCluster.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import minos.bytes.MalformedBytesException;
import minos.client.ClientResponse;
import minos.kv.Reply;
import minos.wire.Frame;
import minos.wire.FrameStream;
import minos.wire.Outbox;
import minos.wire.TrafficCounters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A connection that the reactor reads")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ReactorTest {
  private static final int MAX_BYTES = 1 << 20;
  private static final Frame HELLO = new Frame.Hello(Optional.empty(), Optional.empty());

  private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
  private final AtomicInteger settled = new AtomicInteger();
  private final Outbox outbox = new Outbox(1000, 100 << 20);
  private Reactor reactor;
  private Socket far;
  private FrameStream farStream;
  private Socket near;

  @BeforeEach
  void connect() throws IOException {
    reactor = new Reactor("test", settled::incrementAndGet, fatal::complete);
    try (ServerSocketChannel port = ServerSocketChannel.open()) {
      port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      far = new Socket(InetAddress.getLoopbackAddress(), port.socket().getLocalPort());
      near = port.socket().accept();
    }
    far.setSoTimeout(10_000);
    farStream = new FrameStream(far, far, 64 << 10, new TrafficCounters());
    reactor.start();
  }

  @AfterEach
  void close() throws IOException {
    far.close();
    near.close();
    reactor.close();
    assertNull(fatal.getNow(null));
  }

  @Test
  void reads_frames_that_arrive_together_with_the_hello() throws Exception {
    farStream.write(HELLO);
    farStream.write(new Frame.Ping());
    farStream.flush();
    FrameStream stream = stream();
    assertEquals(HELLO, stream.read(MAX_BYTES));

    Owner owner = serve(stream, 60_000);
    farStream.write(new Frame.Pong());
    farStream.flush();

    eventually("both", () -> owner.received.size() == 2);
    assertEquals(List.of(new Frame.Ping(), new Frame.Pong()), owner.received);
    assertTrue(settled.get() > 0);
  }

  @Test
  void never_blocks_a_writer_when_the_other_side_does_not_read() throws Exception {
    Owner owner = serve(stream(), 60_000);
    int count = 400;
    long start = System.nanoTime();

    for (int i = 0; i < count; i++) {
      assertTrue(outbox.add(answer(i)));
      owner.transport.flush();
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    int before = owner.written.size();

    for (int i = 0; i < count; i++) {
      assertEquals(answer(i), farStream.read(MAX_BYTES));
    }
    eventually("all are written", () -> owner.written.size() == count);
    assertTrue(millis < 5000, "40 MB took " + millis + " ms to say");
    assertTrue(before < count, "nobody had read, but " + before + " were on their way");
  }

  @Test
  void reports_a_frame_as_written_when_the_kernel_has_all_of_it() throws Exception {
    Owner owner = serve(stream(), 60_000);
    Frame larger = answer(1, 15_000_000); // than the buffers of both sides

    outbox.addDroppingOldest(larger);
    owner.transport.flush();
    int before = owner.written.size();

    assertEquals(larger, farStream.read(Frame.MAX_BYTES));
    eventually("it is written", () -> owner.written.size() == 1);
    assertEquals(0, before);
  }

  private static Frame answer(int number) {
    return answer(number, 100_000);
  }

  private static Frame answer(int number, int bytes) {
    return new Frame.Answer(
        new ClientResponse.Answered(number, new Reply.Value(Optional.of("v".repeat(bytes)))));
  }

  @Test
  void closes_once_when_the_other_side_closes() throws Exception {
    Owner owner = serve(stream(), 60_000);

    far.close();
    eventually("the end", () -> !owner.ends.isEmpty());
    owner.transport.close();
    outbox.addDroppingOldest(new Frame.Ping());
    owner.transport.flush();

    assertEquals(1, owner.ends.size());
  }

  @Test
  void closes_on_malformed_bytes() throws Exception {
    Owner owner = serve(stream(), 60_000);

    far.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

    assertEquals(-1, far.getInputStream().read());
    eventually("the end", () -> !owner.ends.isEmpty());
    assertTrue(owner.ends.getFirst() instanceof MalformedBytesException);
  }

  @Test
  void closes_without_harm_to_others_when_its_frame_handler_throws() throws Exception {
    Owner owner = serve(stream(), 60_000);
    owner.bug = Optional.of(new IllegalStateException("a bug"));

    farStream.write(new Frame.Ping());
    farStream.flush();

    assertEquals(-1, far.getInputStream().read());
    eventually("the end", () -> !owner.ends.isEmpty());
    assertEquals(
        "internal error while handling a frame: java.lang.IllegalStateException: a bug",
        owner.ends.getFirst().getMessage());
  }

  @Test
  void closes_after_its_idle_timeout() throws Exception {
    Owner owner = serve(stream(), 300);

    assertEquals(-1, far.getInputStream().read());
    eventually("the end", () -> !owner.ends.isEmpty());
    assertTrue(owner.ends.getFirst() instanceof SocketTimeoutException);
  }

  @Test
  void closes_with_the_reactor() throws Exception {
    Owner owner = serve(stream(), 60_000);

    reactor.close();

    assertEquals(1, owner.ends.size());
    assertEquals(-1, far.getInputStream().read());
  }

  private FrameStream stream() throws IOException {
    return new FrameStream(near, near, 8 << 10, new TrafficCounters());
  }

  private Owner serve(FrameStream stream, int silenceMillis) throws IOException {
    Owner owner = new Owner(stream, silenceMillis);
    owner.transport.start();
    return owner;
  }

  private final class Owner implements Transport.Receiver {
    private final List<Frame> received = new CopyOnWriteArrayList<>();
    private final List<Frame> written = new CopyOnWriteArrayList<>();
    private final List<IOException> ends = new CopyOnWriteArrayList<>();
    private final Transport transport;
    private volatile Optional<RuntimeException> bug = Optional.empty();

    Owner(FrameStream stream, int silenceMillis) throws IOException {
      this.transport = reactor.newTransport(stream, outbox, MAX_BYTES, silenceMillis, this);
    }

    @Override
    public void onFrame(Frame frame) {
      bug.ifPresent(unforeseen -> {
        throw unforeseen;
      });
      received.add(frame);
    }

    @Override
    public void onWritten(List<Frame> frames) {
      written.addAll(frames);
    }

    @Override
    public void onClosed(IOException why) {
      ends.add(why);
    }
  }
}
