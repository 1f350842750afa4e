package minos.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.StoreChoices;
import minos.history.Op;
import minos.host.cluster.ServerLocation;
import minos.local.LocalProgram;
import minos.store.client.DescribedStoreClient;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.StoreDescription;
import minos.store.driver.StoreDriver;
import minos.store.parse.StoreDescriptionParser;
import minos.store.request.RequestSender;
import minos.time.RealTime;
import org.h2.tools.Server;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("A built-in client whose exchange is cut, killed or delayed at any byte")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class BrokenExchangeTest {
  private static final long VALUE = 123;
  private static final long MANY = 1_000_000;

  /** Longer than the time limits of the clients. */
  private static final Duration DELAY = Duration.ofMillis(2_500);

  /** Delayed exchanges only wait, so many can be tried at once. */
  private static final int DELAYED_AT_ONCE = 150;

  /** Fewer, since each starts processes, which a busy machine then cannot serve in time. */
  private static final int DELAYED_COMMANDS_AT_ONCE = 30;

  /** Always tried, since an answer that is truncated there may look complete. */
  private static final int LAST_BYTES = 12;

  /** Tries every seventh byte, or every byte with {@code -Pnightly}. */
  private static final int STRIDE = Boolean.getBoolean("minos.long") ? 1 : 7;

  private final AtomicLong keys = new AtomicLong(10_000);

  enum Kind {
    HTTP(requests("framed")),
    HTTP_WITHOUT_LENGTH(requests("unframed")),
    COMMAND(
        """
        read: {command: "curl -fsS -m 2 --noproxy * -A '' http://{address}:{client}/framed/{key}"}
        write: {command: "curl -fsS -m 2 --noproxy * -A '' -H Content-Type: -X PUT -d {value} http://{address}:{client}/framed/{key}", fail: 7}
        """),
    REDIS("client: {redis: \"{address}:{client}\"}"),
    ETCD("client: {etcd: \"http://{address}:{client}\"}"),
    JDBC(
        "client: {jdbc:"
            + " \"jdbc:h2:tcp://{address}:{client}/mem:broken;DB_CLOSE_DELAY=-1;TRACE_LEVEL_SYSTEM_OUT=0\"}\n"
            + "promises: {txn: read-committed}");

    private final String keys;

    Kind(String keys) {
      this.keys = keys;
    }

    /**
     * A server that ends an answer of unstated length early, and lives on, has given that answer.
     */
    Set<BreakingProxy.Break> breaks() {
      return this == HTTP_WITHOUT_LENGTH || this == COMMAND
          ? EnumSet.of(BreakingProxy.Break.KILL, BreakingProxy.Break.DELAY)
          : EnumSet.allOf(BreakingProxy.Break.class);
    }

    private static String requests(String path) {
      return """
      read: {http: "GET http://{address}:{client}/%1$s/{key}"}
      write: {http: "PUT http://{address}:{client}/%1$s/{key}", body: "{value}"}
      """
          .formatted(path);
    }
  }

  @ParameterizedTest
  @EnumSource
  void reports_ok_or_fail_only_if_that_is_what_the_server_did(Kind kind) throws Exception {
    if (kind == Kind.COMMAND) {
      assumeTrue(LocalProgram.find("curl").isPresent(), "there is no curl on the PATH");
    }
    StoreDescription store =
        StoreDescriptionParser.read(
            "store.yaml",
            "command: x\nports: [client]\n" + kind.keys,
            Path.of("").toAbsolutePath(),
            StoreChoices.NONE);
    System.setProperty("h2.bindAddress", "127.0.0.1");
    Server h2 = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    try (ScriptedRegisterServer scripted = new ScriptedRegisterServer()) {
      int port = kind == Kind.JDBC ? h2.getPort() : scripted.port();
      try (Connected direct = new Connected(store, port)) {
        Set<String> outcomes = tryBreaks(kind, new Trials(store, port, direct));

        assertTrue(
            outcomes.containsAll(Set.of("read OK", "read FAIL", "write OK", "write INFO")),
            outcomes::toString);
      }
    } finally {
      h2.stop();
    }
  }

  private Set<String> tryBreaks(Kind kind, Trials trials) throws Exception {
    Map<String, Long> lengths =
        Map.of("read", trials.length("read"), "write", trials.length("write"));
    Set<String> outcomes = new TreeSet<>();
    int delayed = kind == Kind.COMMAND ? DELAYED_COMMANDS_AT_ONCE : DELAYED_AT_ONCE;
    for (BreakingProxy.Break how : kind.breaks()) {
      List<Callable<String>> all = new ArrayList<>();
      lengths.forEach((f, length) ->
          LongStream.rangeClosed(0, length)
              .filter(bytes -> bytes % STRIDE == 0 || length - bytes <= LAST_BYTES)
              .forEach(bytes -> all.add(() -> trials.outcome(f, how, bytes))));
      try (ExecutorService threads =
          Executors.newFixedThreadPool(how == BreakingProxy.Break.DELAY ? delayed : 4)) {
        for (Future<String> outcome : threads.invokeAll(all)) {
          outcomes.add(outcome.get());
        }
      }
    }
    return outcomes;
  }

  /** Single operations through a proxy, each on a key of its own. */
  private final class Trials {
    private final StoreDescription store;
    private final int port;
    private final Connected direct;

    Trials(StoreDescription store, int port, Connected direct) {
      this.store = store;
      this.port = port;
      this.direct = direct;
    }

    /** The number of bytes of an unbroken exchange. */
    long length(String f) throws IOException {
      try (BreakingProxy proxy = new BreakingProxy(port, BreakingProxy.Break.CUT);
          Connected client = new Connected(store, proxy.port())) {
        assertEquals(Op.Type.OK, perform(client, proxy, f, prepared(f), MANY).type());
        return MANY - proxy.left();
      }
    }

    String outcome(String f, BreakingProxy.Break how, long bytes)
        throws IOException, InterruptedException {
      long key = prepared(f);
      try (BreakingProxy proxy = new BreakingProxy(port, how);
          Connected client = new Connected(store, proxy.port())) {
        Completion reported = perform(client, proxy, f, key, bytes);
        proxy.drain();
        String what = "%s, %s after %d bytes: %s".formatted(f, how, bytes, reported);
        if (f.equals("read")) {
          assertTrue(
              reported.type() != Op.Type.OK || Objects.equals(VALUE, reported.value()), what);
        } else if (reported.type() != Op.Type.INFO) {
          assertEquals(
              reported.type() == Op.Type.OK, direct.surely("read", key).value() != null, what);
        }
        return f + " " + reported.type();
      }
    }

    private long prepared(String f) {
      long key = keys.incrementAndGet();
      if (f.equals("read")) {
        Completion unused = direct.surely("write", key);
      }
      return key;
    }

    private Completion perform(
        Connected client, BreakingProxy proxy, String f, long key, long bytes) {
      Completion unused = client.surely("read", key); // connects
      proxy.breakAfter(bytes);
      return client.perform(f, key);
    }
  }

  /** A client of the server at a port. */
  private static final class Connected implements AutoCloseable {
    private static final int ATTEMPTS = 20;

    private final RealTime time = new RealTime();
    private final RequestSender sender = new RequestSender(Path.of(""), Optional.empty());
    private final Optional<StoreDriver> driver;
    private final Client client;

    Connected(StoreDescription store, int port) {
      ServerLocation server =
          new ServerLocation(
              "n1", 1, "127.0.0.1", Path.of("data"), Map.of("client", port), Map.of(), Set.of());
      driver =
          store
              .clients()
              .driver()
              .map(it ->
                  it.createDriver(
                      new ClusterPlaceholders(
                          store.withNodes(List.of("n1")), List.of(server), List.of(server)),
                      List.of(server),
                      "",
                      time));
      client =
          driver
              .map(it -> it.open(0))
              .orElseGet(() -> new DescribedStoreClient(store, List.of(server), sender, 0, time));
    }

    /** An operation without an answer in time has an unknown outcome, as in a run. */
    synchronized Completion perform(String f, long key) {
      List<Completion> ended = new ArrayList<>();
      client.invoke(
          new Op(0, 0, 0, Op.Type.INVOKE, f, key, f.equals("write") ? VALUE : null, Map.of()),
          ended::add);
      return time.await(DELAY, () -> !ended.isEmpty())
          ? ended.getFirst()
          : new Completion(Op.Type.INFO, null, Map.of());
    }

    /** Repeats an operation that is not meant to break, since the machine may be busy. */
    Completion surely(String f, long key) {
      return Stream.generate(() -> perform(f, key))
          .limit(ATTEMPTS)
          .filter(it -> it.type() == Op.Type.OK)
          .findFirst()
          .orElseThrow();
    }

    @Override
    public void close() {
      client.close();
      driver.ifPresent(StoreDriver::close);
      sender.close();
    }
  }
}
