package minos.shrink;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.Latency;
import minos.cluster.Mishap;
import minos.cluster.SystemUnderTest;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultGroups;
import minos.fault.FaultRecord;
import minos.fault.FaultType;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Finding;
import minos.outcome.Symptoms;
import minos.run.ClientPlan;
import minos.run.OpScript;
import minos.run.PartSeeds;
import minos.run.Test;

/**
 * The inputs of a run that shrinking can reduce: operations, faults, lost messages and the seed.
 *
 * @param ops invocations, ordered by time; {@code process} holds the client number
 * @param finalReads reads after all faults are healed
 * @param faults ordered by start time; but with a {@code generatedLoadDuration}, the likeliest
 *     cause of the failure comes first
 * @param firstNode the first node's number, such as 1 for n1
 * @param seed random seed for all choices that this schedule leaves open
 * @param messageFaults the messages that the simulated network loses, duplicates or delays. All
 *     other messages arrive once and in order. Absent if the network is random
 * @param generatedLoadDuration if present, the workload generates operations for this long,
 *     replacing {@code ops}, and the faults repeat
 */
public record RunSchedule(
    List<Op> ops,
    List<Op> finalReads,
    List<FaultScript.Entry> faults,
    int nodeCount,
    int firstNode,
    int clientCount,
    long seed,
    Optional<List<Mishap>> messageFaults,
    Optional<Duration> generatedLoadDuration) {
  /** Time for pending operations to finish after the last event. */
  private static final long DRAIN_NANOS = 5_000_000_000L;

  /** Orders by the number of operations, then faults, message faults, nodes and clients. */
  static final Comparator<RunSchedule> BY_SIZE =
      Comparator.comparingInt(RunSchedule::operationCount)
          .thenComparingInt(schedule -> schedule.faults().size())
          .thenComparingInt(schedule -> schedule.messageFaults().map(List::size).orElse(0))
          .thenComparingInt(RunSchedule::nodeCount)
          .thenComparingInt(schedule -> schedule.activeClients().size());

  /** The random packet faults that an explicit list of message faults replaces. */
  private static final Set<FaultType> RANDOM_MESSAGE_FAULTS =
      Set.of(
          BuiltInFaultType.PACKETS_LOSS,
          BuiltInFaultType.PACKETS_DUPLICATE,
          BuiltInFaultType.PACKETS_REORDER);

  public RunSchedule {
    ops = List.copyOf(ops);
    finalReads = List.copyOf(finalReads);
    faults = List.copyOf(faults);
    messageFaults = messageFaults.map(List::copyOf);
  }

  /** Creates a test that executes this schedule, with all other settings from the given test. */
  public Test toTest(Test baseTest) {
    ClientPlan baseClients = baseTest.clients();
    ClientPlan clientPlan =
        new ClientPlan(
                baseClients.workload(), clientCount, baseClients.rate(), baseClients.keyCount())
            .withIsolation(baseClients.isolation())
            .with(baseClients.settings().withoutMinimums());
    Optional<Latency> baseLatency = baseTest.deployment().latency();
    // A "quiet" latency is constant except for the listed messages; apart() sets the latency.
    Optional<Latency> latency =
        messageFaults.map(mishaps -> Latency.quiet(baseLatency, mishaps)).or(() -> baseLatency);
    return baseTest
        .with(baseTest.deployment().withNodes(nodeCount).apart(latency))
        .with(
            generatedLoadDuration.isPresent()
                ? clientPlan
                : clientPlan.withOps(new OpScript(ops, finalReads)))
        .with(
            baseTest.faults().withScript(script(/* repeats= */ generatedLoadDuration.isPresent())))
        .withTime(
            generatedLoadDuration.orElse(Duration.ofMillis((endNanos() + DRAIN_NANOS) / 1_000_000)))
        .withSeed(seed)
        .with(PartSeeds.NONE);
  }

  /** Returns the faults as a script; empty if there are none. */
  public Optional<FaultScript> script(boolean repeats) {
    return faults.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new FaultScript(
                FaultScript.SHRUNK_SOURCE,
                faults.stream()
                    .map(it -> repeats ? it.withDamageAnywhere() : it)
                    .sorted(Comparator.comparingLong(FaultScript.Entry::startNanos))
                    .toList(),
                repeats));
  }

  /** Returns a copy in which the workload generates the operations, for the given duration. */
  RunSchedule withGeneratedLoad(Duration time) {
    return new RunSchedule(
        /* ops= */ List.of(),
        /* finalReads= */ List.of(),
        faults,
        nodeCount,
        firstNode,
        clientCount,
        seed,
        messageFaults,
        Optional.of(time));
  }

  /** A copy whose faults repeat, while so many clients generate operations. */
  public RunSchedule asRounds(int clients, Duration time) {
    return new RunSchedule(
        /* ops= */ List.of(),
        /* finalReads= */ List.of(),
        NearestFaults.healedAfter(endNanos(), faults),
        nodeCount,
        firstNode,
        clients,
        seed,
        messageFaults,
        Optional.of(time));
  }

  /** A copy with these fixed operations instead of a generated load. */
  RunSchedule withFixedOps(List<Op> fixed) {
    return new RunSchedule(
        fixed,
        /* finalReads= */ List.of(),
        faults,
        nodeCount,
        firstNode,
        clientCount,
        seed,
        messageFaults,
        /* generatedLoadDuration= */ Optional.empty());
  }

  /** The {@linkplain FaultGroups groups} of its faults. */
  public List<String> faultGroups() {
    return FaultGroups.of(faults.stream().map(FaultScript.Entry::fault));
  }

  /** The names of all nodes. */
  List<String> nodeNames() {
    return Deployment.nodeNames(firstNode, nodeCount);
  }

  /** The number of client operations, including final reads. */
  public int operationCount() {
    return ops.size() + finalReads.size();
  }

  boolean hasOperations() {
    return generatedLoadDuration.isPresent() || operationCount() > 0;
  }

  /** The time of the last event, in nanoseconds since the run began. */
  public long endNanos() {
    return eventTimes().max().orElse(0);
  }

  /** Zero for fixed operations. */
  long generatedLoadNanos() {
    return generatedLoadDuration.map(Duration::toNanos).orElse(0L);
  }

  private LongStream eventTimes() {
    return LongStream.concat(
        ops.stream().mapToLong(Op::time),
        faults.stream()
            .flatMapToLong(fault ->
                LongStream.concat(LongStream.of(fault.startNanos()), fault.endNanos().stream())));
  }

  List<Long> sortedEventTimes() {
    return eventTimes().distinct().sorted().boxed().toList();
  }

  List<Object> keys() {
    return Stream.concat(ops.stream(), finalReads.stream())
        .flatMap(op -> Stream.ofNullable(op.key()))
        .distinct()
        .toList();
  }

  RunSchedule withOps(List<Op> remaining) {
    return new RunSchedule(
        remaining,
        finalReads,
        faults,
        nodeCount,
        firstNode,
        clientCount,
        seed,
        messageFaults,
        generatedLoadDuration);
  }

  /**
   * Whether a run of this schedule can tell this finding from other kinds of finding. Without a
   * final read of the key, a stale read looks like a lost write.
   */
  public boolean canDistinguish(Finding finding) {
    return generatedLoadDuration.isPresent()
        || Symptoms.readOfLostWrite(finding)
            .map(read -> finalReads.stream().anyMatch(op -> Objects.equals(op.key(), read.key())))
            .orElse(true);
  }

  RunSchedule withFinalReads(List<Op> remaining) {
    return new RunSchedule(
        ops,
        remaining,
        faults,
        nodeCount,
        firstNode,
        clientCount,
        seed,
        messageFaults,
        generatedLoadDuration);
  }

  RunSchedule withFaults(List<FaultScript.Entry> remaining) {
    return new RunSchedule(
        ops,
        finalReads,
        remaining,
        nodeCount,
        firstNode,
        clientCount,
        seed,
        messageFaults,
        generatedLoadDuration);
  }

  public RunSchedule withSeed(long newSeed) {
    return new RunSchedule(
        ops,
        finalReads,
        faults,
        nodeCount,
        firstNode,
        clientCount,
        newSeed,
        messageFaults,
        generatedLoadDuration);
  }

  RunSchedule withMessageFaults(List<Mishap> remaining) {
    return new RunSchedule(
        ops,
        finalReads,
        faults,
        nodeCount,
        firstNode,
        clientCount,
        seed,
        Optional.of(remaining),
        generatedLoadDuration);
  }

  /**
   * Returns a copy in which the network delivers every message once and in order, with the given
   * exceptions. Faults that lose, duplicate or reorder messages are removed.
   */
  RunSchedule withReliableNetwork(List<Mishap> exceptions) {
    return withFaults(
            faults.stream()
                .filter(entry -> !RANDOM_MESSAGE_FAULTS.contains(entry.fault().type()))
                .toList())
        .withMessageFaults(exceptions);
  }

  /** A copy whose faults last until the events that they had in this history. */
  public RunSchedule awaitingEventsOf(History history) {
    return withFaults(
        faults.stream().map(it -> RecordedSchedules.awaitingItsEvents(it, history)).toList());
  }

  /** A copy whose leader-targeted faults hit the current leader, not the recorded node. */
  public RunSchedule retargetLeader(SystemUnderTest system) {
    return system.tellsWhoLeads() ? retargetLeader() : this;
  }

  RunSchedule retargetLeader() {
    return withFaults(faults.stream().map(FaultScript.Entry::retargetLeader).toList());
  }

  RunSchedule withClientCount(int count) {
    return new RunSchedule(
        ops,
        finalReads,
        faults,
        nodeCount,
        firstNode,
        count,
        seed,
        messageFaults,
        generatedLoadDuration);
  }

  RunSchedule withNodes(int count, List<FaultScript.Entry> faultsLeft) {
    return new RunSchedule(
        ops,
        finalReads,
        faultsLeft,
        count,
        firstNode,
        clientCount,
        seed,
        messageFaults,
        generatedLoadDuration);
  }

  /** A copy with only the operations on one object. */
  RunSchedule restrictedToKey(Object key) {
    return withOps(ops.stream().filter(op -> key.equals(op.key())).toList())
        .withFinalReads(finalReads.stream().filter(op -> key.equals(op.key())).toList());
  }

  /** A copy truncated at this time; faults still active then are healed at the end. */
  RunSchedule truncatedAt(long nanos) {
    return withOps(ops.stream().filter(op -> op.time() <= nanos).toList())
        .withFaults(
            faults.stream()
                .filter(fault -> fault.startNanos() <= nanos)
                .map(fault -> clearEndIfAfter(nanos, fault))
                .toList());
  }

  /** A copy without the operations and faults that begin before this time, which becomes zero. */
  RunSchedule startingAt(long nanos) {
    return withOps(ops.stream().filter(op -> op.time() >= nanos).toList())
        .withFaults(faults.stream().filter(fault -> fault.startNanos() >= nanos).toList())
        .mapTimes(time -> time - nanos);
  }

  /** If the fault outlasts the given time, clears its end so that it heals when the run ends. */
  static FaultScript.Entry clearEndIfAfter(long nanos, FaultScript.Entry fault) {
    return fault.endNanos().orElse(Long.MAX_VALUE) <= nanos
        ? fault
        : fault.withTimes(fault.startNanos(), OptionalLong.empty());
  }

  /** Drops the operations and faults that had not begun when a run was stopped at a violation. */
  public RunSchedule executedPrefix(History history) {
    long lastStartNanos =
        RecordedSchedules.invocations(history, clientCount).stream()
            .mapToLong(Op::time)
            .max()
            .orElse(0);
    boolean canTruncate = finalReads.isEmpty() && generatedLoadDuration.isEmpty();
    return canTruncate ? truncatedAt(lastStartNanos) : this;
  }

  /**
   * Drops the faults of a round that hit nothing in the run with these records. They only take
   * time, and would keep every round of a replay from counting.
   */
  public RunSchedule withoutMisses(List<FaultRecord> records) {
    if (generatedLoadDuration.isEmpty() || faults.isEmpty()) {
      return this;
    }
    List<FaultScript.Entry> inOrder =
        faults.stream().sorted(Comparator.comparingLong(FaultScript.Entry::startNanos)).toList();
    List<FaultScript.Entry> hits =
        IntStream.range(0, records.size())
            .filter(index -> !records.get(index).hitNoNode())
            .mapToObj(index -> inOrder.get(index % inOrder.size()))
            .toList();
    return withFaults(NearestFaults.shortenGaps(faults.stream().filter(hits::contains).toList()));
  }

  /** A copy with all events after the given time shifted earlier. */
  RunSchedule movedEarlier(long after, long shiftNanos) {
    return mapTimes(time -> time > after ? time - shiftNanos : time);
  }

  /** Caps the gaps between events. The time before the first event is unchanged. */
  RunSchedule withGapsCappedAt(long gapMaxNanos) {
    NavigableMap<Long, Long> shiftByTime = new TreeMap<>();
    long removedNanos = 0;
    long previous = sortedEventTimes().stream().findFirst().orElse(0L);
    for (long moment : sortedEventTimes()) {
      removedNanos += Math.max(0, moment - previous - gapMaxNanos);
      shiftByTime.put(moment, removedNanos);
      previous = moment;
    }
    return mapTimes(time -> time - Objects.requireNonNull(shiftByTime.get(time)));
  }

  RunSchedule mapTimes(LongUnaryOperator mapper) {
    return withOps(
            ops.stream()
                .map(op -> reschedule(op, mapper.applyAsLong(op.time()), op.process()))
                .toList())
        .withFaults(faults.stream().map(fault -> fault.mapTimes(mapper)).toList());
  }

  /** A copy in which one client also performs the operations of another; removes idle clients. */
  RunSchedule mergingClients(int client, int mergedClient) {
    return withConsecutiveClients(
        ops.stream()
            .map(op -> op.process() == mergedClient ? reschedule(op, op.time(), client) : op)
            .toList());
  }

  /** A copy without clients that have no operations. */
  RunSchedule withoutIdleClients() {
    return withConsecutiveClients(ops);
  }

  private RunSchedule withConsecutiveClients(List<Op> newOps) {
    List<Integer> active = activeClients(newOps);
    return withOps(
            newOps.stream()
                .map(op -> reschedule(op, op.time(), active.indexOf(op.process())))
                .toList())
        .withClientCount(Math.max(1, active.size()));
  }

  /** The numbers of the clients that have operations. */
  public List<Integer> activeClients() {
    return activeClients(ops);
  }

  private static List<Integer> activeClients(List<Op> ops) {
    return List.copyOf(new TreeSet<>(ops.stream().map(Op::process).toList()));
  }

  /** The same invocation at another time, by another client. */
  static Op reschedule(Op op, long time, int client) {
    return new Op(
        /* index= */ 0, time, client, Op.Type.INVOKE, op.f(), op.key(), op.value(), op.extra());
  }
}
