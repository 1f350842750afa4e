package minos.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import minos.disk.FailingDisk;
import minos.disk.MemoryDisk;
import minos.kv.StateMachine;
import minos.node.net.FlushBatcher;
import minos.node.replica.Replica;
import minos.node.storage.DurableLog;
import minos.node.storage.ServerStorage;
import minos.node.storage.SnapshotStore;
import minos.raft.Effect;
import minos.raft.NodeId;
import minos.raft.RaftConfig;
import minos.raft.RaftCore;
import minos.raft.RaftRules;
import minos.raft.RecoveredState;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A server's loop")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ReplicaLoopTest {
  private static final NodeId N1 = new NodeId("n1");
  private static final DurableLog.Settings SETTINGS =
      new DurableLog.Settings(N1, 1, 1 << 16, false, RaftRules.OF_THE_PAPER);

  private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
  private final AtomicInteger fatalities = new AtomicInteger();

  @Test
  void stops_for_good_when_an_fsync_fails() throws Exception {
    FailingDisk disk = new FailingDisk(new MemoryDisk());
    DurableLog log = DurableLog.open(disk, SETTINGS, line -> {});
    disk.fail(FailingDisk.Operation.FSYNC, 0, 1, "the disk is gone");
    ReplicaLoop loop = loop(log);

    loop.start(); // it campaigns, and must write its vote down

    assertEquals("the disk is gone", fatal.get(10, TimeUnit.SECONDS).getMessage());
    assertFalse(loop.trySubmit(replica -> {}));
    loop.close();
    assertEquals(1, fatalities.get());
  }

  @Test
  void stops_for_good_when_the_core_throws() throws Exception {
    ReplicaLoop loop = loop(DurableLog.open(new MemoryDisk(), SETTINGS, line -> {}));
    loop.start();

    boolean taken =
        loop.trySubmit(replica -> {
          throw new IllegalStateException("a bug");
        });

    assertTrue(taken);
    assertEquals("a bug", fatal.get(10, TimeUnit.SECONDS).getMessage());
    loop.close();
  }

  @Test
  void rejects_events_beyond_its_memory_limit() throws Exception {
    ReplicaLoop loop = loop(DurableLog.open(new MemoryDisk(), SETTINGS, line -> {}));
    int taken = 0;
    while (taken < 1000
        && loop.tryEnqueue(1 << 20, replica -> {})) { // not started: all of it waits
      taken++;
    }

    loop.start();
    TestCluster.eventually("room again", () -> loop.trySubmit(replica -> {}));
    loop.close();

    assertEquals(64, taken);
  }

  @Test
  void never_blocks_those_who_submit_events() throws Exception {
    ReplicaLoop loop = loop(DurableLog.open(new MemoryDisk(), SETTINGS, line -> {}));
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    CountDownLatch both = new CountDownLatch(2);
    loop.start();
    Thread busy =
        Thread.ofPlatform()
            .start(() -> {
              boolean ignored =
                  loop.trySubmit(replica -> {
                    begun.countDown();
                    await(released);
                    both.countDown();
                  });
            });
    await(begun);

    boolean taken = loop.trySubmit(replica -> both.countDown()); // would hang here

    released.countDown();
    await(both);
    assertTrue(taken);
    busy.join();
    loop.close();
  }

  @Test
  void handles_events_in_order_including_those_that_it_submits_itself() throws Exception {
    ReplicaLoop loop = loop(DurableLog.open(new MemoryDisk(), SETTINGS, line -> {}));
    List<String> done = new CopyOnWriteArrayList<>();
    CountDownLatch ended = new CountDownLatch(1);
    loop.start();

    boolean taken =
        loop.trySubmit(replica -> {
          boolean ignored =
              loop.trySubmit(again -> {
                done.add("inner");
                ended.countDown();
              });
          done.add("outer");
        });

    await(ended);
    assertTrue(taken);
    assertEquals(List.of("outer", "inner"), done);
    loop.close();
  }

  @Test
  void is_run_by_one_thread_at_a_time_and_leaves_nothing_behind() throws Exception {
    ReplicaLoop loop = loop(DurableLog.open(new MemoryDisk(), SETTINGS, line -> {}));
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger clashes = new AtomicInteger();
    CountDownLatch done = new CountDownLatch(4 * 1000);
    loop.start();
    List<Thread> guests = new ArrayList<>();
    for (int guest = 0; guest < 4; guest++) {
      guests.add(
          Thread.ofPlatform()
              .start(() -> {
                for (int i = 0; i < 1000; i++) {
                  boolean ignored =
                      loop.trySubmit(replica -> {
                        clashes.addAndGet(inside.incrementAndGet() - 1);
                        Thread.onSpinWait();
                        inside.decrementAndGet();
                        done.countDown();
                      });
                }
              }));
    }
    for (Thread guest : guests) {
      guest.join();
    }

    await(done);
    assertEquals(0, clashes.get());
    loop.close();
  }

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(10, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private ReplicaLoop loop(DurableLog log) throws IOException {
    RaftConfig config = RaftConfig.of(N1, List.of(N1), 1);
    return new ReplicaLoop(
        "n1",
        new ServerStorage(
            log,
            SnapshotStore.open(new MemoryDisk(), RaftRules.OF_THE_PAPER),
            RecoveredState.EMPTY),
        loop ->
            new Replica(
                new RaftCore(
                    config, RecoveredState.EMPTY, RaftRules.OF_THE_PAPER, System.nanoTime()),
                new StateMachine(RaftRules.OF_THE_PAPER),
                new NoOpReplicaIo() {
                  @Override
                  public void persist(Effect.Write write) {
                    loop.diskThread().write(write);
                  }
                }),
        System::nanoTime,
        new FlushBatcher(),
        why -> {
          fatalities.incrementAndGet();
          fatal.complete(why);
        });
  }
}
