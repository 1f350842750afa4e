package minos.raft;

import static minos.raft.FlawScenario.ANNA;
import static minos.raft.FlawScenario.BERT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import minos.disk.Disk;
import minos.disk.FailingDisk;
import minos.disk.FailingDisk.Operation;
import minos.disk.MemoryDisk;
import minos.disk.VolatileDisk;
import minos.node.storage.DurableLog;

/** Scenarios for flaws of a server's storage. */
final class StorageFlawScenarios {
  private static final NodeId ME = new NodeId("me");
  private static final String FIRST = "log-0000000001";
  private static final int ONE_FOR_ALL = 1 << 20;
  private static final int ONE_FOR_EACH = 1 << 10;

  /** The power fails, and nothing survives that was not forced. */
  private static final Random ALL_LOST =
      new Random(1) {
        @Override
        public boolean nextBoolean() {
          return true;
        }

        @Override
        public int nextInt(int bound) {
          return 0;
        }
      };

  private StorageFlawScenarios() {}

  static Stream<FlawScenario> all() {
    return Stream.of(
        new FlawScenario("EL02", StorageFlawScenarios::termAfterRestart, 7L, 2L),
        scene("RP17", StorageFlawScenarios::termOfReplacedEntry, 2L, 1L),
        scene("ST02", StorageFlawScenarios::entriesAfterPowerFailure, 1, 0),
        scene("ST03", StorageFlawScenarios::afterLostVote, "ended", "voted, and remembers term 0"),
        scene(
            "ST04", StorageFlawScenarios::afterFailedForce, "ended", "went on, and has 0 entries"),
        scene("ST05", StorageFlawScenarios::entriesAfterTornWrite, 1, 2),
        scene("ST06", StorageFlawScenarios::knowsOfDamage, true, false),
        scene("ST07", StorageFlawScenarios::damageByLeftovers, 0L, 1L),
        scene("ST09", StorageFlawScenarios::entriesInTwoFiles, 2, 1),
        new FlawScenario("ST10", StorageFlawScenarios::commandsTakenWhenFull, 0L, 1L));
  }

  /** A scene on a disk. */
  private interface OnDisk {
    Object play(RaftRules rules) throws IOException;
  }

  private static FlawScenario scene(String flaw, OnDisk scene, Object lawful, Object flawed) {
    Function<RaftRules, Object> observed =
        rules -> {
          try {
            return scene.play(rules);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    return new FlawScenario(flaw, observed, lawful, flawed);
  }

  private static Object termAfterRestart(RaftRules rules) {
    RecoveredState durable =
        new RecoveredState(new TermAndVote(7, Optional.of(ANNA)), SingleServer.log(1, 2));
    return new SingleServer(durable, rules, ANNA, BERT).core().status().term();
  }

  private static Object commandsTakenWhenFull(RaftRules rules) {
    SingleServer leader = SingleServer.leader(rules, ANNA, BERT);
    long before = leader.core().status().log().lastIndex();
    leader.steps(new Event.SpaceChanged(DiskSpace.LOW));
    leader.steps(new Event.Proposed(42, new Payload(new byte[1])));
    return leader.core().status().log().lastIndex() - before;
  }

  private static DurableLog open(Disk disk, int segmentBytes, RaftRules rules) throws IOException {
    DurableLog.Settings settings = new DurableLog.Settings(ME, 9, segmentBytes, true, rules);
    return DurableLog.open(disk, settings, line -> {});
  }

  /** A log with an empty entry of term 1, and a vote in that term. */
  private static DurableLog begun(Disk disk, int segmentBytes, RaftRules rules) throws IOException {
    DurableLog log = open(disk, segmentBytes, rules);
    commit(log, Optional.of(new TermAndVote(1, Optional.of(ME))), 0, entry(1, 1, 0));
    return log;
  }

  private static void commit(
      DurableLog log, Optional<TermAndVote> ballot, long cut, Entry... entries) throws IOException {
    OptionalLong truncateFrom = cut > 0 ? OptionalLong.of(cut) : OptionalLong.empty();
    log.stage(new Effect.Write(1, ballot, truncateFrom, List.of(entries)));
    log.commit();
  }

  private static Entry entry(long term, long index, int bytes) {
    byte[] payload = new byte[bytes];
    Arrays.fill(payload, (byte) 'x');
    return new Entry(new EntryId(term, index), Entry.Kind.COMMAND, new Payload(payload));
  }

  private static int entries(Disk disk, int segmentBytes, RaftRules rules) throws IOException {
    return open(disk, segmentBytes, rules).takeRecovered().log().size();
  }

  private static Object termOfReplacedEntry(RaftRules rules) throws IOException {
    Disk disk = new MemoryDisk();
    DurableLog log = begun(disk, ONE_FOR_ALL, rules);
    commit(log, Optional.empty(), 0, entry(1, 2, 10), entry(1, 3, 10));
    commit(log, Optional.of(new TermAndVote(2, Optional.empty())), 2, entry(2, 2, 10));
    return open(disk, ONE_FOR_ALL, rules).takeRecovered().log().get(1).term();
  }

  private static Object entriesAfterPowerFailure(RaftRules rules) throws IOException {
    VolatileDisk disk = new VolatileDisk(new MemoryDisk());
    begun(disk, ONE_FOR_ALL, rules);
    disk.crash(ALL_LOST);
    return entries(disk, ONE_FOR_ALL, rules);
  }

  private static Object afterLostVote(RaftRules rules) throws IOException {
    FailingDisk disk = new FailingDisk(new MemoryDisk());
    DurableLog log = open(disk, ONE_FOR_ALL, rules);
    disk.fail(Operation.WRITE, 0, 1, "broken");
    try {
      commit(log, Optional.of(new TermAndVote(1, Optional.of(ANNA))), 0);
    } catch (IOException e) {
      return "ended";
    }
    TermAndVote remembered = open(disk, ONE_FOR_ALL, rules).takeRecovered().termAndVote();
    return "voted, and remembers term " + remembered.term();
  }

  private static Object afterFailedForce(RaftRules rules) throws IOException {
    VolatileDisk below = new VolatileDisk(new MemoryDisk());
    FailingDisk disk = new FailingDisk(below);
    DurableLog log = open(disk, ONE_FOR_ALL, rules);
    commit(log, Optional.of(new TermAndVote(1, Optional.of(ME))), 0);
    disk.fail(Operation.FSYNC, 0, 1, "broken");
    try {
      commit(log, Optional.empty(), 0, entry(1, 1, 0));
    } catch (IOException e) {
      return "ended";
    }
    below.crash(ALL_LOST);
    return "went on, and has " + entries(disk, ONE_FOR_ALL, rules) + " entries";
  }

  /** Of the second entry, its end has arrived, and the sector at this offset has not. */
  private static Disk torn(long missing, RaftRules rules) throws IOException {
    Disk disk = new MemoryDisk();
    DurableLog log = begun(disk, ONE_FOR_ALL, rules);
    commit(log, Optional.empty(), 0, entry(1, 2, 3000));
    try (Disk.File file = disk.open(FIRST)) {
      file.write(missing, new byte[512]);
    }
    return disk;
  }

  private static Object entriesAfterTornWrite(RaftRules rules) throws IOException {
    return entries(torn(2048, rules), ONE_FOR_ALL, rules);
  }

  private static Object damageByLeftovers(RaftRules rules) throws IOException {
    Disk disk = torn(2048, rules);
    commit(open(disk, ONE_FOR_ALL, rules), Optional.empty(), 0, entry(1, 2, 10));
    return open(disk, ONE_FOR_ALL, rules).takeRecovered().damagedInTerm();
  }

  private static Object knowsOfDamage(RaftRules rules) throws IOException {
    FailingDisk disk = new FailingDisk(new MemoryDisk());
    DurableLog log = begun(disk, ONE_FOR_ALL, rules);
    commit(log, Optional.empty(), 0, entry(1, 2, 100));
    commit(log, Optional.empty(), 0, entry(1, 3, 100));
    disk.flip(FIRST, 650, 1);
    return open(disk, ONE_FOR_ALL, rules).takeRecovered().damagedInTerm() > 0;
  }

  private static Object entriesInTwoFiles(RaftRules rules) throws IOException {
    VolatileDisk disk = new VolatileDisk(new MemoryDisk());
    DurableLog log = begun(disk, ONE_FOR_EACH, rules);
    log.preallocate(() -> {});
    commit(log, Optional.empty(), 0, entry(1, 2, 10));
    disk.crash(ALL_LOST);
    return entries(disk, ONE_FOR_EACH, rules);
  }
}
