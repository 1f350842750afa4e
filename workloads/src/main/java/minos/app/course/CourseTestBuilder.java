package minos.app.course;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import minos.app.course.CourseTestConfiguration.Event;
import minos.app.course.CourseTestConfiguration.Kind;
import minos.app.course.CourseTestConfiguration.Load;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.FaultScript.Entry;
import minos.fault.schedule.FaultTiming;
import minos.generate.Generator.Invocation;
import minos.generate.Seed;
import minos.history.Op;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import minos.run.OpScript;
import minos.run.Test;
import minos.systems.cs3700.Cs3700;

/**
 * Creates a Minos test, with its operations and faults, from a test configuration of the course
 * CS3700.
 *
 * <p>Unlike in the course, clients share a few keys and write unique values, so that
 * counterexamples have few operations.
 */
final class CourseTestBuilder {
  private static final int CLIENTS = 8;
  private static final int KEYS_MAX = 20;
  private static final int REQUESTS_PER_KEY = 10;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double PERMILLE = 1000;

  private CourseTestBuilder() {}

  /**
   * Builds the test for a configuration and a seed.
   *
   * @param program command line of a replica
   */
  static Test test(CourseTestConfiguration config, long seed, List<String> program) {
    Optional<FaultScript> script = faults(config);
    int keyCount = Math.clamp(config.load().requests() / REQUESTS_PER_KEY, 1, KEYS_MAX);
    return new Test(
        new Deployment(
                "cs3700", World.PROCESS, config.replicas(), /* flaws= */ List.of(), /* image= */ "")
            .running(program)
            .numberedFrom(Cs3700.FIRST_NODE),
        new ClientPlan("read-write", CLIENTS, /* rate= */ 0, keyCount)
            .withOps(requests(config.load(), keyCount, new Seed(seed).child("requests"))),
        new FaultSelection(
            script.map(FaultScript::labels).orElse(List.of()), script, FaultTiming.DEFAULT),
        Duration.ofNanos(endNanos(config.load()) + toNanos(/* seconds= */ 1)),
        seed);
  }

  /**
   * Creates the requests. As in the course, each key is written before it is read, since some
   * replicas redirect reads of unknown keys.
   */
  private static OpScript requests(Load load, int keyCount, Seed seed) {
    double secondsPerRequest = load.lifetime() / load.requests();
    List<Op> requests = new ArrayList<>();
    Set<Long> writtenKeys = new HashSet<>();
    Seed requestSeed = seed;
    for (int request = 0; request < load.requests(); request++) {
      long key = requestSeed.child("key").below(keyCount);
      boolean isNewKey = writtenKeys.add(key);
      boolean isRead = !isNewKey && requestSeed.child("mix").uniform() < load.readFraction();
      long uniqueValue = request + 1L;
      Invocation invocation =
          isRead ? new Invocation("read", key, null) : new Invocation("write", key, uniqueValue);
      long startNanos = toNanos(load.startWait() + request * secondsPerRequest);
      requests.add(invocation.op(request, startNanos, /* process= */ request % CLIENTS));
      requestSeed = requestSeed.next();
    }
    // This extra read keeps the test running until its end; the grading ignores it.
    requests.add(read(/* index= */ load.requests(), endNanos(load), /* key= */ 0));
    List<Op> finalReads =
        LongStream.range(0, keyCount)
            .mapToObj(key -> read(/* index= */ 0, /* nanos= */ 0, key))
            .toList();
    return new OpScript(requests, finalReads);
  }

  private static Op read(int index, long nanos, long key) {
    return new Op(
        index, nanos, /* process= */ 0, Op.Type.INVOKE, "read", key, /* value= */ null, Map.of());
  }

  /**
   * The time at which the test ends, in nanoseconds since its start. Later requests are not graded.
   */
  static long endNanos(Load load) {
    return toNanos(load.startWait() + load.lifetime() + load.endWait());
  }

  private static Optional<FaultScript> faults(CourseTestConfiguration config) {
    List<Entry> entries = new ArrayList<>();
    double dropRate = config.faults().dropRate();
    if (dropRate > 0) {
      Map<String, Long> lossPermilleByNode = new TreeMap<>();
      Deployment.nodeNames(Cs3700.FIRST_NODE, config.replicas())
          .forEach(node -> lossPermilleByNode.put(node, Math.round(PERMILLE * dropRate)));
      Fault loss =
          new Fault.Resolved(
              faultByLabel("packets-loss-all"),
              new FaultValue.PacketFaultAmounts(lossPermilleByNode));
      entries.add(new Entry(loss, /* startNanos= */ 0, /* endNanos= */ OptionalLong.empty()));
    }
    List<Event> events = config.faults().events();
    for (int index = 0; index < events.size(); index++) {
      Event event = events.get(index);
      if (event.kind() != Kind.PART_END) {
        entries.add(
            new Entry(
                fault(event.kind()),
                eventNanos(config, event),
                faultEndNanos(config, event.kind(), index)));
      }
    }
    return entries.isEmpty()
        ? Optional.empty()
        : Optional.of(new FaultScript(config.name(), entries));
  }

  private static Fault fault(Kind kind) {
    // PART is the course's word for a partition.
    return switch (kind) {
      case KILL_LEADER -> faultByLabel("kill-for-good-leader");
      case KILL_NON_LEADER -> faultByLabel("kill-for-good-follower");
      case PART_EASY -> faultByLabel("partition-followers");
      case PART_HARD -> faultByLabel("partition-leader");
      case PART_END -> throw new IllegalArgumentException("part_end is not a fault");
    };
  }

  /**
   * A fault's end time. Kills never end. A partition ends at the next partition event, as in the
   * course.
   */
  private static OptionalLong faultEndNanos(CourseTestConfiguration config, Kind kind, int index) {
    List<Event> events = config.faults().events();
    return kind.isKill()
        ? OptionalLong.empty()
        : events.subList(index + 1, events.size()).stream()
            .filter(later -> !later.kind().isKill())
            .mapToLong(later -> eventNanos(config, later))
            .findFirst();
  }

  /** Time since the start of the test. */
  private static long eventNanos(CourseTestConfiguration config, Event event) {
    return toNanos(config.load().startWait() + event.time());
  }

  private static Fault faultByLabel(String label) {
    return Fault.byLabel(label).orElseThrow();
  }

  private static long toNanos(double seconds) {
    return Math.round(NANOS_PER_SECOND * seconds);
  }
}
