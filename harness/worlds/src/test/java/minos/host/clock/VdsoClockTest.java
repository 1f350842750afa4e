package minos.host.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import minos.cluster.ClockSetting;
import minos.cluster.FaultNotInjected;
import minos.local.LocalProgram;
import minos.time.Polling;
import minos.time.WallClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("A clock that is shifted through the vDSO")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class VdsoClockTest {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final double TOLERANCE_SECONDS = 30;

  /** Answers each line with clock_gettime, gettimeofday, time and the monotonic clock. */
  private static final String TELLS_TIME =
      """
      import ctypes, select, sys, time
      c, day = ctypes.CDLL(None), (ctypes.c_long * 2)()
      while True:
          now = time.time()
          if select.select([sys.stdin], [], [], 0.01)[0] and sys.stdin.readline():
              c.gettimeofday(day, None)
              print(time.time(), day[0] + day[1] / 1e6, c.time(None), time.monotonic(), flush=True)
      """;

  private static final String READS_WHEN_ASKED =
      "import signal, time; print(flush=True); input(); time.time(); signal.pause()";

  private static final String WAITS_FOR_A_TIME_OF_DAY =
      """
      import ctypes, time
      c, semaphore = ctypes.CDLL(None), (ctypes.c_long * 4)()
      while True:
          c.sem_timedwait(semaphore, (ctypes.c_long * 2)(int(time.time()) + 1, 0))
      """;

  private final List<Process> started = new CopyOnWriteArrayList<>();
  private final VdsoClock clock =
      new VdsoClock("n1", () -> started.stream().map(Process::pid).toList());

  @BeforeEach
  void needs_a_kernel_that_allows_it() {
    assumeTrue(VdsoClock.whyUnsupported().isEmpty() && LocalProgram.find("python3").isPresent());
  }

  @AfterEach
  void ends_the_processes() throws FaultNotInjected {
    clock.set(new ClockSetting.Right());
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void jumps_for_each_way_to_read_it_and_leaves_the_monotonic_clock_alone() throws Exception {
    Process server = start(TELLS_TIME);
    List<Double> before = secondsAhead(server);
    clock.selfTest();

    String evidence = clock.set(new ClockSetting.Jump(-HOUR_MILLIS)).toString();
    List<Double> during = secondsAhead(server);
    clock.set(new ClockSetting.Right());
    List<Double> after = secondsAhead(server);

    assertTrue(evidence.contains("n1: wall clock -3600000 ms; the server read "), evidence);
    for (int way = 0; way < 3; way++) {
      assertEquals(-3600, during.get(way), TOLERANCE_SECONDS);
      assertEquals(0, after.get(way), TOLERANCE_SECONDS);
    }
    assertEquals(before.getLast(), during.getLast(), TOLERANCE_SECONDS);
  }

  @Test
  void also_holds_for_a_process_that_starts_later() throws Exception {
    List<Double> unused = secondsAhead(start(TELLS_TIME));
    clock.set(new ClockSetting.Jump(HOUR_MILLIS));

    Process later = start(TELLS_TIME);

    assertTrue(Polling.until(Duration.ofSeconds(20), () -> secondsAhead(later).getFirst() > 3000));
  }

  @Test
  void is_not_proven_for_a_server_that_never_reads_it() throws Exception {
    Process server = start("import signal; print(flush=True); signal.pause()");
    assertEquals("", server.inputReader().readLine());

    FaultNotInjected refusal =
        assertThrows(FaultNotInjected.class, () -> clock.set(new ClockSetting.Jump(HOUR_MILLIS)));

    assertEquals("n1: its server did not read the wall clock within 5 s", refusal.getMessage());
  }

  @Test
  void shows_a_single_reading_to_all_who_wait_for_it() throws Exception {
    Process server = start(READS_WHEN_ASKED);
    assertEquals("", server.inputReader().readLine());
    try (ProcessVdso vdso = new ProcessVdso(server.pid())) {
      vdso.shift(0);
    }
    CountDownLatch polls = new CountDownLatch(2);
    ThreadLocal<AtomicInteger> calls = ThreadLocal.withInitial(AtomicInteger::new);
    VdsoClock.PidSource pids =
        () -> {
          // The first two calls of a thread precede its wait.
          if (calls.get().incrementAndGet() == 3) {
            polls.countDown();
          }
          return List.of(server.pid());
        };
    VdsoClock shared = new VdsoClock("n1", pids);

    try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
      Future<Long> first = threads.submit(shared::offsetMillis);
      Future<Long> second = threads.submit(shared::offsetMillis);
      assertTrue(polls.await(20, TimeUnit.SECONDS));
      server.outputWriter().append('\n').flush();

      assertEquals(0, first.get() / 1000.0, TOLERANCE_SECONDS);
      assertEquals(0, second.get() / 1000.0, TOLERANCE_SECONDS);
    }
  }

  @Test
  void is_refused_for_a_server_whose_timers_it_would_break() throws Exception {
    Process server = start("print(flush=True)\n" + WAITS_FOR_A_TIME_OF_DAY);
    assertEquals("", server.inputReader().readLine());

    FaultNotInjected refusal = assertThrows(FaultNotInjected.class, clock::selfTest);

    assertTrue(String.valueOf(refusal.getMessage()).contains("would break its server's timers"));
  }

  private Process start(String script) throws IOException {
    started.add(LocalProgram.of("python3", "-c", script).builder().start());
    return started.getLast();
  }

  private static List<Double> secondsAhead(Process server) throws IOException {
    server.outputWriter().append('\n').flush();
    String line = server.inputReader().readLine();
    long now = WallClock.now().getEpochSecond();
    return Stream.of(line.split(" ")).map(seconds -> Double.parseDouble(seconds) - now).toList();
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void gives_up_on_a_process_that_ends_while_it_is_shifted() throws Exception {
    Process server = start(TELLS_TIME);
    assertFalse(secondsAhead(server).isEmpty());
    try (ProcessVdso vdso = new ProcessVdso(server.pid())) {
      vdso.shift(1);
      server.destroyForcibly().waitFor();

      assertThrows(IOException.class, () -> vdso.write(1L << 30, 1));
    }
  }
}
