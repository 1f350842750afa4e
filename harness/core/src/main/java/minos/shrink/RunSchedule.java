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
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.Latency;
import minos.cluster.Mishap;
import minos.cluster.SystemUnderTest;
import minos.fault.BuiltInFaultType;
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
 * @param ops invocations, ordered by time; the process is the client's number
 * @param finalReads reads after all faults are healed
 * @param faults ordered by start time; in a scenario, the likeliest cause first
 * @param nodes number of nodes
 * @param firstNode number in the name of the first node
 * @param clients number of clients
 * @param seed random seed for everything else
 * @param messageFaults messages that are lost, duplicated or late, if Minos simulates the network
 *     and all others arrive once and in order; empty if the network is random
 * @param generatedLoad how long the workload generates operations in place of {@code ops}, while
 *     the faults repeat
 */
public record RunSchedule(
    List<Op> ops,
    List<Op> finalReads,
    List<FaultScript.Entry> faults,
    int nodes,
    int firstNode,
    int clients,
    long seed,
    Optional<List<Mishap>> messageFaults,
    Optional<Duration> generatedLoad) {
  /** Time for pending operations to end, after everything else. */
  private static final long DRAIN_NANOS = 5_000_000_000L;

  /**
   * Compares the numbers of operations first, then those of faults, lost messages, nodes and
   * clients.
   */
  static final Comparator<RunSchedule> BY_SIZE =
      Comparator.comparingInt(RunSchedule::operationCount)
          .thenComparingInt(schedule -> schedule.faults().size())
          .thenComparingInt(schedule -> schedule.messageFaults().map(List::size).orElse(0))
          .thenComparingInt(RunSchedule::nodes)
          .thenComparingInt(schedule -> schedule.activeClients().size());

  /**
   * The faults that are removed when a schedule lists single lost, duplicated or late messages
   * instead.
   */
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
    ClientPlan generating =
        new ClientPlan(baseClients.workload(), clients, baseClients.rate(), baseClients.keys())
            .withIsolation(baseClients.isolation())
            .with(baseClients.settings());
    Optional<Latency> baseLatency = baseTest.deployment().latency();
    return baseTest
        .with(
            baseTest
                .deployment()
                .withNodes(nodes)
                .apart(
                    messageFaults
                        .map(each -> Latency.quiet(baseLatency, each))
                        .or(() -> baseLatency)))
        .with(
            generatedLoad.isPresent()
                ? generating
                : generating.withOps(new OpScript(ops, finalReads)))
        .with(baseTest.faults().withScript(script(generatedLoad.isPresent())))
        .withTime(generatedLoad.orElse(Duration.ofMillis((end() + DRAIN_NANOS) / 1_000_000)))
        .withSeed(seed)
        .with(PartSeeds.NONE);
  }

  /** Returns the faults as a script; empty if there are none. */
  public Optional<FaultScript> script(boolean repeats) {
    return faults.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new FaultScript(
                FaultScript.SHRUNK,
                faults.stream().sorted(Comparator.comparingLong(FaultScript.Entry::begin)).toList(),
                repeats));
  }

  /** Returns a copy in which the workload generates the operations, for the given duration. */
  RunSchedule withGeneratedLoad(Duration time) {
    return new RunSchedule(
        List.of(),
        List.of(),
        faults,
        nodes,
        firstNode,
        clients,
        seed,
        messageFaults,
        Optional.of(time));
  }

  /** A copy with these operations in place of those that the workload generates. */
  RunSchedule withFixedOps(List<Op> fixed) {
    return new RunSchedule(
        fixed, List.of(), faults, nodes, firstNode, clients, seed, messageFaults, Optional.empty());
  }

  /** The names of all nodes. */
  List<String> nodeNames() {
    return Deployment.nodeNames(firstNode, nodes);
  }

  /** The number of client operations, including final reads. */
  public int operationCount() {
    return ops.size() + finalReads.size();
  }

  /** The time of the last event, in nanoseconds since the run began. */
  public long end() {
    return eventTimes().max().orElse(0);
  }

  private LongStream eventTimes() {
    return LongStream.concat(
        ops.stream().mapToLong(Op::time),
        faults.stream()
            .flatMapToLong(
                fault -> LongStream.concat(LongStream.of(fault.begin()), fault.end().stream())));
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
        nodes,
        firstNode,
        clients,
        seed,
        messageFaults,
        generatedLoad);
  }

  /**
   * Whether a run of this schedule can distinguish the finding from others: without a final read of
   * its key, a stale read looks like a lost write.
   */
  public boolean canDistinguish(Finding finding) {
    return generatedLoad.isPresent()
        || Symptoms.readOfLostWrite(finding)
            .map(read -> finalReads.stream().anyMatch(op -> Objects.equals(op.key(), read.key())))
            .orElse(true);
  }

  RunSchedule withFinalReads(List<Op> remaining) {
    return new RunSchedule(
        ops, remaining, faults, nodes, firstNode, clients, seed, messageFaults, generatedLoad);
  }

  RunSchedule withFaults(List<FaultScript.Entry> remaining) {
    return new RunSchedule(
        ops, finalReads, remaining, nodes, firstNode, clients, seed, messageFaults, generatedLoad);
  }

  RunSchedule withSeed(long other) {
    return new RunSchedule(
        ops, finalReads, faults, nodes, firstNode, clients, other, messageFaults, generatedLoad);
  }

  RunSchedule withMessageFaults(List<Mishap> remaining) {
    return new RunSchedule(
        ops,
        finalReads,
        faults,
        nodes,
        firstNode,
        clients,
        seed,
        Optional.of(remaining),
        generatedLoad);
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

  /**
   * A copy whose faults hit the current leader, if they originally hit a named node that was
   * leader.
   */
  public RunSchedule byRole(SystemUnderTest system) {
    return system.tellsWhoLeads()
        ? withFaults(faults.stream().map(FaultScript.Entry::byRole).toList())
        : this;
  }

  RunSchedule withClients(int number) {
    return new RunSchedule(
        ops, finalReads, faults, nodes, firstNode, number, seed, messageFaults, generatedLoad);
  }

  RunSchedule withNodes(int remaining, List<FaultScript.Entry> faultsLeft) {
    return new RunSchedule(
        ops,
        finalReads,
        faultsLeft,
        remaining,
        firstNode,
        clients,
        seed,
        messageFaults,
        generatedLoad);
  }

  /** A copy with only the operations on one object. */
  RunSchedule restrictedToKey(Object key) {
    return withOps(ops.stream().filter(op -> key.equals(op.key())).toList())
        .withFinalReads(finalReads.stream().filter(op -> key.equals(op.key())).toList());
  }

  /**
   * A copy with only what begins before this time; faults that are still active are healed at the
   * end.
   */
  RunSchedule until(long nanos) {
    return withOps(ops.stream().filter(op -> op.time() <= nanos).toList())
        .withFaults(
            faults.stream()
                .filter(fault -> fault.begin() <= nanos)
                .map(fault -> endingBy(nanos, fault))
                .toList());
  }

  /** A fault that outlasts this time is healed at the end of the run. */
  static FaultScript.Entry endingBy(long nanos, FaultScript.Entry fault) {
    return fault.end().orElse(Long.MAX_VALUE) <= nanos
        ? fault
        : fault.during(fault.begin(), OptionalLong.empty());
  }

  /** Drops the operations and faults that had not begun when a run was stopped at a violation. */
  public RunSchedule executedPrefix(History history) {
    long last =
        RecordedSchedules.invocations(history, clients).stream()
            .mapToLong(Op::time)
            .max()
            .orElse(0);
    return finalReads.isEmpty() && generatedLoad.isEmpty() ? until(last) : this;
  }

  /** A copy in which everything after a moment happens earlier. */
  RunSchedule movedEarlier(long after, long shiftNanos) {
    return shifted(time -> time > after ? time - shiftNanos : time);
  }

  /** Caps all pauses at the given length, except for the time before the first event. */
  RunSchedule withPausesUpTo(long nanos) {
    NavigableMap<Long, Long> shiftByTime = new TreeMap<>();
    long removed = 0;
    long before = sortedEventTimes().stream().findFirst().orElse(0L);
    for (long moment : sortedEventTimes()) {
      removed += Math.max(0, moment - before - nanos);
      shiftByTime.put(moment, removed);
      before = moment;
    }
    return shifted(time -> time - Objects.requireNonNull(shiftByTime.get(time)));
  }

  RunSchedule shifted(LongUnaryOperator time) {
    return withOps(
            ops.stream()
                .map(op -> reschedule(op, time.applyAsLong(op.time()), op.process()))
                .toList())
        .withFaults(faults.stream().map(fault -> fault.shifted(time)).toList());
  }

  /** A copy in which one client also performs the operations of another; removes idle clients. */
  RunSchedule mergingClients(int client, int other) {
    return renumbered(
        ops.stream()
            .map(op -> op.process() == other ? reschedule(op, op.time(), client) : op)
            .toList());
  }

  /** A copy without clients that have no operations. */
  RunSchedule withoutIdleClients() {
    return renumbered(ops);
  }

  private RunSchedule renumbered(List<Op> moved) {
    List<Integer> used = activeClients(moved);
    return withOps(
            moved.stream()
                .map(op -> reschedule(op, op.time(), used.indexOf(op.process())))
                .toList())
        .withClients(Math.max(1, used.size()));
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
    return new Op(0, time, client, Op.Type.INVOKE, op.f(), op.key(), op.value(), op.extra());
  }
}
