package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import minos.cli.EmbeddedCommandLine;
import minos.cli.EmbeddedCommandLine.Result;
import minos.cli.ExitCode;
import minos.cli.InstalledExtensions;
import minos.cluster.Capability;
import minos.disk.Disk;
import minos.sim.SimProgram;
import minos.sim.SimProgramEnvironment;
import minos.sim.SimRequest;
import minos.sim.SimSystem;
import minos.sim.SimulatedStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A store of the user in the simulation")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class SimulatedStoreTest {
  @TempDir private Path results = Path.of(".");
  private int starts;

  /** Registers in a file of n1; the other nodes refuse. */
  private static class Single implements SimProgram {
    final SimProgramEnvironment host;
    final Disk.File file;

    Single(SimProgramEnvironment host) throws IOException {
      this.host = host;
      this.file = host.disk().open("log");
      host.disk().fsyncFolder();
      file.fsync();
    }

    @Override
    public void request(SimRequest request) {
      if (!host.name().equals("n1")) {
        request.fail("not n1");
        return;
      }
      try {
        long at = 8 * Long.parseLong(request.key());
        if (request.value() instanceof Long value) {
          file.write(at, ByteBuffer.allocate(8).putLong(0, value));
          written(request);
        } else {
          long value = at < file.size() ? ByteBuffer.wrap(file.read(at, 8)).getLong() : 0;
          request.ok(value == 0 ? null : value);
        }
      } catch (IOException e) {
        host.crash(e);
      }
    }

    void written(SimRequest request) throws IOException {
      file.fsync();
      request.ok();
    }

    @Override
    public void receive(String from, Object message) {}
  }

  @Test
  void is_valid_under_faults_of_processes_and_disks_if_it_syncs_before_it_answers() {
    Result result =
        run(
            Single::new,
            "--nodes 1 --faults power-loss-all,pause,disk-slow,disk-fail,clock --time 60s");

    assertEquals(ExitCode.VALID, result.exitCode(), result.text());
  }

  @Test
  void loses_a_write_that_it_answers_before_the_fsync_and_can_be_replayed_and_traced() {
    SimSystem<Single> hasty =
        host ->
            new Single(host) {
              @Override
              void written(SimRequest request) throws IOException {
                request.ok();
                file.fsync();
              }
            };

    Result found =
        run(
            hasty,
            "--nodes 1 --faults power-loss-all --fault-interval 300ms --rate 400 --keys 50 --time"
                + " 20s");
    Result replayed = minos(hasty, "replay latest");
    Result traced = minos(hasty, "trace latest");

    assertTrue(found.text().contains("NOT LINEARIZABLE"), found.text());
    assertTrue(replayed.text().contains("history.jsonl is byte-identical"), replayed.text());
    assertEquals(ExitCode.VALID, traced.exitCode(), traced.text());
  }

  @Test
  void has_its_invariants_checked_after_each_step_and_a_violation_shrunk() {
    SimSystem<Single> checked =
        new SimSystem<>() {
          @Override
          public Single boot(SimProgramEnvironment host) throws IOException {
            return new Single(host);
          }

          @Override
          public void checkInvariants(Single node) {
            try {
              if (node.file.size() > 0) {
                throw new AssertionError("Empty File: " + node.host.name() + " has written");
              }
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        };

    Result found = run(checked, "--faults none --time 1s");
    Result shrunk = minos(checked, "shrink latest --budget 5m");

    assertEquals(ExitCode.INVALID, found.exitCode(), found.text());
    assertContains("Empty File: n1 has written", found);
    assertContains("runs: 1 operation, ", shrunk);
  }

  @Test
  void has_no_invariant_checked_on_a_step_whose_fsync_was_interrupted() {
    SimSystem<Single> appending =
        new SimSystem<>() {
          private long syncedBytes;

          @Override
          public Single boot(SimProgramEnvironment host) throws IOException {
            return new Single(host) {
              @Override
              void written(SimRequest request) throws IOException {
                file.write(file.size(), new byte[8]);
                super.written(request);
              }
            };
          }

          @Override
          public void checkInvariants(Single node) {
            try {
              assertTrue(node.file.size() >= syncedBytes, "Durability: synced bytes are gone");
              syncedBytes = node.file.size();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        };

    Result result =
        run(
            appending,
            "--nodes 1 --faults power-loss-all --fault-interval 300ms --rate 400 --time 10s");

    assertEquals(ExitCode.VALID, result.exitCode(), result.text());
  }

  @Test
  void is_invalid_if_its_nodes_do_not_settle() {
    SimSystem<Single> restless =
        new SimSystem<>() {
          @Override
          public Single boot(SimProgramEnvironment host) throws IOException {
            return new Single(host);
          }

          @Override
          public Optional<String> unrest(List<Single> programs) {
            return Optional.of("n2 lags");
          }
        };

    Result result = run(restless, "--faults none --time 1s");

    assertEquals(ExitCode.INVALID, result.exitCode(), result.text());
    assertContains("The nodes have not settled 10 s after the final reads: n2 lags.", result);
  }

  @Test
  void is_refused_faults_that_it_does_not_claim_to_survive() {
    Result result = run(Single::new, "--faults wipe");

    assertEquals(ExitCode.BAD_ARGUMENTS, result.exitCode(), result.text());
    assertContains("own does not have WIPE", result);
  }

  @Test
  void crashes_at_the_fsync_of_its_log_even_if_it_swallows_the_exception() {
    SimSystem<Single> careless =
        host ->
            new Single(host) {
              @Override
              void written(SimRequest request) throws IOException {
                try {
                  file.fsync();
                } catch (RuntimeException e) {
                  host.log("ignored");
                }
                request.ok();
              }
            };
    SimulatedStore store =
        new SimulatedStore("own", setup -> careless) {
          @Override
          protected Set<Capability> tolerates() {
            return Set.of(Capability.CRASH_POINT);
          }
        };

    Result result =
        minos(
            store,
            "run --system own --workload read-write --seed 1 --nodes 1 --faults"
                + " crash-before-log-force");

    assertEquals(ExitCode.VALID, result.exitCode(), result.text());
  }

  @Test
  void has_a_real_clock_named() {
    assertCause("a real clock, such as", host -> host.send("n2", "at " + System.nanoTime()));
  }

  @Test
  void has_a_hash_order_named() {
    assertCause(
        "an identity hash, which orders",
        host -> {
          Map<Object, Integer> messages = new HashMap<>();
          IntStream.range(0, 30).forEach(number -> messages.put(new Object(), number));
          messages.values().forEach(number -> host.send("n2", number));
        });
  }

  @Test
  void has_a_thread_named_that_calls_the_simulation() {
    assertCause(
        "a thread.",
        host ->
            CompletableFuture.runAsync(
                    () -> host.send("n2", "hello"), task -> Thread.ofPlatform().start(task))
                .exceptionally(refused -> null)
                .join());
  }

  @Test
  void has_the_creator_of_a_thread_named() {
    assertCause(
        "a thread, created by minos.systems.SimulatedStoreTest",
        host -> {
          Thread unused = Thread.ofPlatform().unstarted(() -> {});
        });
  }

  @Test
  void has_another_difference_shown() {
    assertCause(
        "random numbers without a seed, an identity hash, or a static variable",
        host -> host.send("n2", new Object() + " drew " + starts));
  }

  /**
   * @param early what n1 does at first; later it sends one more message in each run, which changes
   *     the history
   */
  private void assertCause(String cause, Consumer<SimProgramEnvironment> early) {
    Result result =
        run(
            host -> {
              if (host.name().equals("n1")) {
                starts++;
                host.after(1_000_000, () -> early.accept(host));
                host.after(
                    500_000_000,
                    () -> IntStream.range(0, starts).forEach(number -> host.send("n2", number)));
              }
              return new Single(host);
            },
            "--faults none --time 1s");

    assertEquals(ExitCode.UNKNOWN, result.exitCode(), result.text());
    assertContains("The store is not deterministic: ", result);
    assertContains("Likely cause: " + cause, result);
  }

  private static void assertContains(String text, Result result) {
    assertTrue(result.text().replaceAll("\\s+", " ").contains(text), result.text());
  }

  private Result run(SimSystem<Single> code, String options) {
    return minos(code, "run --system own --workload read-write --seed 1 " + options);
  }

  private Result minos(SimSystem<Single> code, String command) {
    return minos(new SimulatedStore("own", setup -> code), command);
  }

  private Result minos(SimulatedStore store, String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.addAll(List.of("--results", results.toString()));
    return EmbeddedCommandLine.execute(words, InstalledExtensions.withOnlySystem(store));
  }
}
