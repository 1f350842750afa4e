package minos.run.ballast;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.check.Verdict;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.history.Op;
import minos.run.BackgroundResults;
import minos.run.RunPlan;
import minos.run.UnrecordedClient;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/**
 * Writes ballast (bulk background data) as fast as the store accepts it, and reads old keys at each
 * node. The {@link BallastLedger} checks each result at once; nothing enters the history. A change
 * is a write or a delete. Used on the run's event loop.
 */
public final class BallastLoad implements AutoCloseable {
  private static final long MILLISECOND = 1_000_000;
  private static final long RETRY_NANOS = 50 * MILLISECOND;
  private static final long READ_PAUSE_NANOS = 2 * RETRY_NANOS;
  private static final long PAUSE_MAX_NANOS = 500 * MILLISECOND;

  /** Latencies up to this never trigger a backoff, even for a very fast store. */
  private static final long LATENCY_SLACK_NANOS = 2 * MILLISECOND;

  private static final int TOLERATED_LATENCY_FACTOR = 3;
  private static final int BACKOFF_FACTOR = 3;

  /** How many keys are read from a node in a burst after it has come back or become leader. */
  private static final int BURST_KEYS = 100;

  private static final int NEWEST_KEY_COUNT = 100;

  private final LoadContext context;
  private final BallastLedger ledger = new BallastLedger();
  private final BallastChanges changeGenerator;
  private final Map<String, Reader> readers = new LinkedHashMap<>();
  private final List<UnrecordedClient> clients = new ArrayList<>();
  private final List<UnrecordedClient> writers = new ArrayList<>();
  private final List<BallastViolation> violations = new ArrayList<>();
  private final Deque<BallastLedger.Key> keysToRead = new ArrayDeque<>();
  private List<BallastLedger.Key> keysAtDiskError = List.of();
  private Optional<BallastLedger.Change> lastUnknown = Optional.empty();
  private boolean awaitsFailedChange;
  private Runnable onFirstChange = () -> {};
  private Optional<BallastReadBack> readBack = Optional.empty();
  private Seed seed;
  private String writeNode;
  private long bestLatencyNanos = Long.MAX_VALUE;
  private long ackedChanges;
  private long deletes;
  private int largestBytes;
  private int pendingChanges;
  private int pendingWritesAtCutOffLeader;
  private boolean isStopped;

  /**
   * What the ballast load needs from its run.
   *
   * @param nodes the nodes that clients talk to
   * @param clock nanoseconds since the run began
   */
  public record LoadContext(
      RunPlan.BackgroundPlan plan,
      List<String> nodes,
      UnrecordedClient.Factory clients,
      Time time,
      LongSupplier clock) {}

  public BallastLoad(LoadContext context) {
    this.context = context;
    this.changeGenerator =
        new BallastChanges(ledger, context.plan().ballast(), context.plan().seed());
    this.seed = context.plan().seed().child("reads");
    this.writeNode = context.nodes().getFirst();
  }

  /**
   * Starts the writers and the readers.
   *
   * @param firstChangeListener runs when the first change is acknowledged
   */
  public void start(Runnable firstChangeListener) {
    if (isStopped) {
      return;
    }
    onFirstChange = firstChangeListener;
    startWriters();
    context.nodes().forEach(node -> readers.put(node, new Reader(node)));
    readers.values().forEach(Reader::read);
  }

  /**
   * Starts new writers in place of any old ones, which may be stuck at a former leader. Old writers
   * exit after their pending change.
   */
  private void startWriters() {
    writers.clear();
    for (int writer = 0; writer < context.plan().clients(); writer++) {
      writers.add(openClient());
    }
    List.copyOf(writers).forEach(this::write);
  }

  private UnrecordedClient openClient() {
    clients.add(context.clients().open());
    return clients.getLast();
  }

  /**
   * Directs writes to a new leader, and reads old keys from it at once: it may be leader only for a
   * moment.
   */
  public void onLeaderElected(String node) {
    if (context.nodes().contains(node)) {
      writeNode = node;
      if (pendingChanges > 0 && !isStopped) {
        startWriters();
      }
    }
    Optional.ofNullable(readers.get(node)).ifPresent(Reader::startBurst);
  }

  /**
   * Sends a few extra writes to a leader that a partition has just cut off. That leader has to
   * truncate them from its log later. Truncating many bytes, perhaps across log files, exercises
   * more of its code than truncating a few.
   */
  public void onLeaderCutOff(String node) {
    if (isStopped
        || !readers.containsKey(node)
        || pendingWritesAtCutOffLeader > 0
        || !changeGenerator.hasMore()) {
      return;
    }
    for (int writer = 0; writer < context.plan().clients(); writer++) {
      UnrecordedClient client = openClient();
      pendingWritesAtCutOffLeader++;
      send(
          changeGenerator.nextForCutOffLeader(),
          client,
          node,
          isAcknowledged -> {
            pendingWritesAtCutOffLeader--;
            context.time().after(0, client::close);
          });
    }
  }

  /**
   * A server that ignores an error loses just that one change, and no answer tells which. So the
   * recent keys stay as they are, and are read first after the restart.
   */
  public void onDiskError() {
    keysAtDiskError = ledger.keepRecent();
    // The answer to the change that the error has hit may have come already.
    lastUnknown.ifPresent(this::readAtOnce);
    awaitsFailedChange = true;
  }

  /** A change that met an error of the disk may stay in the server's memory alone. */
  private void readAtOnce(BallastLedger.Change change) {
    keysToRead.addFirst(change.key());
    readers.values().forEach(Reader::startBurst);
  }

  private void onUnknown(BallastLedger.Change change) {
    lastUnknown = Optional.of(change);
    if (awaitsFailedChange) {
      awaitsFailedChange = false;
      readAtOnce(change);
    }
  }

  /** Starts a burst of reads at every node, since some nodes have just come back. */
  public void onHealed() {
    awaitsFailedChange = false;
    lastUnknown = Optional.empty();
    keysToRead.addAll(keysAtDiskError);
    keysAtDiskError = List.of();
    readers.values().forEach(Reader::startBurst);
  }

  private void write(UnrecordedClient client) {
    if (isStopped || !changeGenerator.hasMore() || isReplacedWriter(client)) {
      client.close();
      return;
    }
    String node = writeNode;
    long startNanos = elapsedNanos();
    send(
        changeGenerator.next(),
        client,
        node,
        isAcknowledged -> {
          long pause = RETRY_NANOS;
          if (isAcknowledged) {
            pause = backoffNanos(elapsedNanos() - startNanos);
          } else if (node.equals(writeNode)) {
            // Try the next node, unless writes have already moved on from this one.
            List<String> nodes = context.nodes();
            writeNode = nodes.get((nodes.indexOf(node) + 1) % nodes.size());
          }
          context.time().after(pause, () -> write(client));
        });
  }

  private boolean isReplacedWriter(UnrecordedClient client) {
    return !writers.contains(client);
  }

  private void send(
      BallastLedger.Change change, UnrecordedClient client, String node, Consumer<Boolean> onDone) {
    Invocation request = change.request();
    long startNanos = elapsedNanos();
    pendingChanges++;
    client.send(
        request,
        node,
        completion -> {
          pendingChanges--;
          ledger.complete(change, BallastCall.of(node, startNanos, elapsedNanos(), completion));
          boolean isAcknowledged = completion.type() == Op.Type.OK;
          if (isAcknowledged) {
            recordAcknowledged(request.value());
          } else if (completion.type() == Op.Type.INFO) {
            onUnknown(change);
          }
          onDone.accept(isAcknowledged);
        });
  }

  private void recordAcknowledged(@Nullable Object value) {
    deletes += value == null ? 1 : 0;
    largestBytes = Math.max(largestBytes, value instanceof String text ? text.length() : 0);
    if (ackedChanges++ == 0) {
      onFirstChange.run();
    }
  }

  /**
   * Backs off if latency is far above the minimum, which indicates queueing. This avoids starving
   * the workload and other runs.
   */
  private long backoffNanos(long latencyNanos) {
    bestLatencyNanos = Math.min(bestLatencyNanos, latencyNanos);
    long toleratedNanos = TOLERATED_LATENCY_FACTOR * bestLatencyNanos + LATENCY_SLACK_NANOS;
    long excessNanos = latencyNanos - toleratedNanos;
    return Math.clamp(BACKOFF_FACTOR * excessNanos, 0, PAUSE_MAX_NANOS);
  }

  /** Reads random keys at one node. */
  private final class Reader {
    private final String node;
    private final UnrecordedClient client = openClient();
    private Time.@Nullable Timer pauseTimer;
    private int burstReadsLeft;

    Reader(String node) {
      this.node = node;
    }

    void startBurst() {
      burstReadsLeft = BURST_KEYS;
      if (pauseTimer != null) {
        pauseTimer.cancel();
        read();
      }
    }

    void read() {
      pauseTimer = null;
      if (isStopped) {
        return;
      }
      Optional<BallastLedger.Key> drawn = drawKey();
      if (drawn.isEmpty()) {
        pauseTimer = context.time().after(MILLISECOND, this::read);
        return;
      }
      BallastLedger.Key key = drawn.get();
      long startNanos = elapsedNanos();
      client.send(
          key.beginRead(),
          node,
          completion -> {
            key.endRead();
            boolean isOk = completion.type() == Op.Type.OK;
            if (isOk && !isStopped) {
              check(
                  key,
                  completion.value(),
                  BallastCall.of(node, startNanos, elapsedNanos(), completion));
              burstReadsLeft--;
            }
            boolean continuesBurst = isOk && burstReadsLeft > 0;
            pauseTimer = context.time().after(continuesBurst ? 0 : READ_PAUSE_NANOS, this::read);
          });
    }
  }

  private void check(BallastLedger.Key key, @Nullable Object value, BallastCall read) {
    Optional<BallastViolation> violation = ledger.check(key, value, read);
    boolean isLinearizable = context.plan().forbidsStaleReads();
    violation.filter(it -> isLinearizable || !it.isStaleValue()).ifPresent(violations::add);
    if (violation.isEmpty() && isLinearizable) {
      ledger.noteRead(key, value, read);
    }
  }

  /** Half of the reads go to the newest keys, which are the most likely to be lost in a fault. */
  private Optional<BallastLedger.Key> drawKey() {
    if (!keysToRead.isEmpty()) {
      return Optional.of(keysToRead.removeFirst()).filter(BallastLedger.Key::mayBeRead);
    }
    List<BallastLedger.Key> keys = ledger.keys();
    seed = seed.next();
    boolean isFromNewest = seed.child("latest").flip();
    int windowSize = isFromNewest ? Math.min(keys.size(), NEWEST_KEY_COUNT) : keys.size();
    BallastLedger.Key key = keys.get(keys.size() - 1 - seed.below(windowSize));
    return key.mayBeRead() ? Optional.of(key) : Optional.empty();
  }

  /** Begins no more operations. */
  public void stop() {
    isStopped = true;
  }

  public boolean isIdle() {
    return pendingChanges == 0;
  }

  /**
   * Begins to read all keys at each node.
   *
   * @param timeout how long a node may return old values or fail
   */
  public void startReadBack(Set<String> responsiveNodes, Duration timeout) {
    clients.forEach(UnrecordedClient::close);
    readBack =
        Optional.of(new BallastReadBack(context, ledger, responsiveNodes, timeout, violations));
  }

  public boolean isReadBackDone() {
    return readBack.filter(BallastReadBack::isDone).isPresent();
  }

  public Stream<Long> keys() {
    return LongStream.range(0, ledger.keys().size()).mapToObj(it -> BallastLedger.FIRST_KEY + it);
  }

  public boolean hasViolation() {
    return !violations.isEmpty();
  }

  /**
   * The verdicts on the first damaged value, the first other wrong read and the first lost key,
   * since an accepted bug must not hide another one. Empty if all reads were correct.
   */
  public Stream<Verdict> verdicts() {
    String remark =
        violations.size() > 1
            ? String.format(Locale.ROOT, "%,d reads of ballast were wrong.", violations.size())
            : "One read of ballast was wrong.";
    Predicate<BallastViolation> isDamaged = it -> it.rule() == BallastViolation.Rule.DAMAGED;
    return Stream.of(
            violations.stream().limit(1),
            violations.stream().filter(isDamaged).limit(1),
            violations.stream().filter(isDamaged.negate()).limit(1),
            readBack.flatMap(BallastReadBack::lostKey).stream())
        .flatMap(each -> each)
        .distinct()
        .map(it -> it.withRemark(remark).verdict());
  }

  public BackgroundResults.Ballast summary() {
    return new BackgroundResults.Ballast(
        ackedChanges,
        deletes,
        largestBytes,
        ledger.keys().size(),
        readBack.map(BallastReadBack::readKeyCount).orElse(0),
        readBack.map(BallastReadBack::fullyReadNodes).orElse(List.of()),
        readBack.map(BallastReadBack::cutShortNodes).orElse(List.of()),
        violations.isEmpty() ? List.of() : violations.getFirst().answers());
  }

  private long elapsedNanos() {
    return context.clock().getAsLong();
  }

  @Override
  public void close() {
    stop();
    clients.forEach(UnrecordedClient::close);
    readBack.ifPresent(BallastReadBack::close);
  }
}
