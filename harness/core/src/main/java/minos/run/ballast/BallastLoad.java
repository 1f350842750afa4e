package minos.run.ballast;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.check.Verdict;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.history.Op;
import minos.run.Depth;
import minos.run.RunPlan;
import minos.run.SideClient;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Writes ballast as fast as the store takes it, and meanwhile reads old keys at each node. None of
 * this is in the history; the {@link BallastLedger} checks each result at once. Used on the run's
 * event loop.
 */
public final class BallastLoad implements AutoCloseable {
  private static final long MILLISECOND = 1_000_000;
  private static final long RETRY_NANOS = 50 * MILLISECOND;
  private static final long PAUSE_MAX_NANOS = 500 * MILLISECOND;

  /** Answers within this time are prompt for any store, however fast its best one was. */
  private static final long PROMPT_NANOS = 2 * MILLISECOND;

  /** How many keys a node is asked for at once, when it has come back or begun to lead. */
  private static final int INSPECTED_KEYS = 100;

  private final Setting setting;
  private final BallastLedger ledger = new BallastLedger();
  private final BallastChanges changes;
  private final Map<String, Reader> readers = new LinkedHashMap<>();
  private final List<SideClient> clients = new ArrayList<>();
  private final List<SideClient> writers = new ArrayList<>();
  private final List<WrongBallast> violations = new ArrayList<>();
  private Runnable onFirstChange = () -> {};
  private Optional<BallastReadBack> readBack = Optional.empty();
  private Seed seed;
  private String writeNode;
  private long bestNanos = Long.MAX_VALUE;
  private long acknowledged;
  private long deletes;
  private int largestBytes;
  private int open;
  private boolean isStopped;

  /**
   * @param nodes those that clients talk to
   * @param clock nanoseconds since the run began
   */
  public record Setting(
      RunPlan.Deep plan,
      List<String> nodes,
      SideClient.Source clients,
      Time time,
      LongSupplier clock) {}

  public BallastLoad(Setting setting) {
    this.setting = setting;
    this.changes = new BallastChanges(ledger, setting.plan().ballast(), setting.plan().seed());
    this.seed = setting.plan().seed().child("reads");
    this.writeNode = setting.nodes().getFirst();
  }

  /**
   * @param flows runs when the first change is acknowledged
   */
  public void start(Runnable flows) {
    if (isStopped) {
      return;
    }
    onFirstChange = flows;
    startWriters();
    setting.nodes().forEach(node -> readers.put(node, new Reader(node)));
    readers.values().forEach(Reader::read);
  }

  /** Those from before end after their open change, which may hang at a former leader. */
  private void startWriters() {
    writers.clear();
    for (int writer = 0; writer < setting.plan().clients(); writer++) {
      writers.add(client());
    }
    List.copyOf(writers).forEach(this::write);
  }

  private SideClient client() {
    clients.add(setting.clients().open());
    return clients.getLast();
  }

  /** Writes to a new leader, and asks it for old keys: it may lead only for a moment. */
  public void elected(String node) {
    if (setting.nodes().contains(node)) {
      writeNode = node;
      if (open > 0 && !isStopped) {
        startWriters();
      }
    }
    Optional.ofNullable(readers.get(node)).ifPresent(Reader::inspect);
  }

  /** Asks all nodes for old keys, since some have just come back. */
  public void healed() {
    readers.values().forEach(Reader::inspect);
  }

  private void write(SideClient client) {
    if (isStopped || !changes.hasMore() || !writers.contains(client)) {
      client.close();
      return;
    }
    BallastLedger.Change change = changes.next();
    Invocation request = change.request();
    String node = writeNode;
    long began = nanos();
    open++;
    client.send(
        request,
        node,
        completion -> {
          open--;
          change.end(BallastCall.of(node, began, nanos(), completion));
          long pause = RETRY_NANOS;
          if (completion.type() == Op.Type.OK) {
            count(request.value());
            pause = pauseAfter(nanos() - began);
          } else if (node.equals(writeNode)) {
            List<String> nodes = setting.nodes();
            writeNode = nodes.get((nodes.indexOf(node) + 1) % nodes.size());
          }
          setting.time().after(pause, () -> write(client));
        });
  }

  private void count(@Nullable Object value) {
    deletes += value == null ? 1 : 0;
    largestBytes = Math.max(largestBytes, value instanceof String text ? text.length() : 0);
    if (acknowledged++ == 0) {
      onFirstChange.run();
    }
  }

  /**
   * An answer that takes much longer than the best one has waited in a queue, of the store or of
   * the machine. Ballast then yields, so that it starves neither the workload nor other runs.
   */
  private long pauseAfter(long tookNanos) {
    bestNanos = Math.min(bestNanos, tookNanos);
    return Math.clamp(3 * (tookNanos - 3 * bestNanos - PROMPT_NANOS), 0, PAUSE_MAX_NANOS);
  }

  /** Reads random keys at one node. */
  private final class Reader {
    private final String node;
    private final SideClient client = client();
    private Time.@Nullable Timer pause;
    private int urgent;

    Reader(String node) {
      this.node = node;
    }

    void inspect() {
      urgent = INSPECTED_KEYS;
      if (pause != null) {
        pause.cancel();
        read();
      }
    }

    void read() {
      pause = null;
      if (isStopped) {
        return;
      }
      Optional<BallastLedger.Key> drawn = drawKey();
      if (drawn.isEmpty()) {
        pause = setting.time().after(MILLISECOND, this::read);
        return;
      }
      BallastLedger.Key key = drawn.get();
      long began = nanos();
      client.send(
          key.beginRead(),
          node,
          completion -> {
            key.endRead();
            boolean isOk = completion.type() == Op.Type.OK;
            if (isOk && !isStopped) {
              ledger
                  .check(key, completion.value(), BallastCall.of(node, began, nanos(), completion))
                  .filter(wrong -> setting.plan().readsAreCurrent() || !wrong.wasOnceRight())
                  .ifPresent(violations::add);
              urgent--;
            }
            pause = setting.time().after(isOk && urgent > 0 ? 0 : 2 * RETRY_NANOS, this::read);
          });
    }
  }

  /** Half of the reads are of the latest keys, which a fault is most likely to have taken. */
  private Optional<BallastLedger.Key> drawKey() {
    List<BallastLedger.Key> keys = ledger.keys();
    seed = seed.next();
    int latest = seed.child("latest").flip() ? Math.min(keys.size(), INSPECTED_KEYS) : keys.size();
    return Optional.of(keys.get(keys.size() - 1 - seed.below(latest)))
        .filter(BallastLedger.Key::mayBeRead);
  }

  /** Begins no more operations. */
  public void stop() {
    isStopped = true;
  }

  public boolean isIdle() {
    return open == 0;
  }

  /**
   * Begins to read all keys at each node.
   *
   * @param patience how long a node may return old values or fail
   */
  public void startReadBack(Set<String> answering, Duration patience) {
    clients.forEach(SideClient::close);
    readBack = Optional.of(new BallastReadBack(setting, ledger, answering, patience, violations));
  }

  public boolean isReadBack() {
    return readBack.filter(BallastReadBack::isDone).isPresent();
  }

  public Stream<Long> keys() {
    return LongStream.range(0, ledger.keys().size()).mapToObj(it -> BallastLedger.FIRST_KEY + it);
  }

  public boolean hasViolation() {
    return !violations.isEmpty();
  }

  /** Empty if all results were right. */
  public Optional<Verdict> verdict() {
    String count =
        violations.size() > 1
            ? String.format(Locale.ROOT, "%,d reads of ballast were wrong.", violations.size())
            : "One read of ballast was wrong.";
    return violations.stream().findFirst().map(first -> first.and(count).verdict());
  }

  public Depth.Ballast summary() {
    return new Depth.Ballast(
        acknowledged,
        deletes,
        largestBytes,
        ledger.keys().size(),
        readBack.map(BallastReadBack::keysShown).orElse(0),
        readBack.map(BallastReadBack::completeNodes).orElse(List.of()),
        violations.isEmpty() ? List.of() : violations.getFirst().answers());
  }

  private long nanos() {
    return setting.clock().getAsLong();
  }

  @Override
  public void close() {
    stop();
    clients.forEach(SideClient::close);
    readBack.ifPresent(BallastReadBack::close);
  }
}
