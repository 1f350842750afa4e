package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.history.Operation;
import minos.outcome.ObjectChanges;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("After a read has missed a write, clients")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MissedWriteProbeTest {

  private static final Invocation WRITE = new Invocation("write", "x", 9L);
  private static final Invocation OTHER_READ = new Invocation("read", "y", null);

  private final MissedWriteProbe probe = new MissedWriteProbe();
  private long step;

  private void ok(String f, @Nullable Long value) {
    Op invocation =
        new Op(
            step,
            step++ * 100_000_000,
            0,
            Op.Type.INVOKE,
            f,
            "x",
            f.equals("read") ? null : value,
            Map.of());
    probe.onSuccess(
        new Operation(
            invocation,
            Optional.of(
                new Op(step, step++ * 100_000_000, 0, Op.Type.OK, f, "x", value, Map.of()))));
  }

  private void miss() {
    ok("write", 1L);
    ok("write", 2L);
    ok("read", 1L);
  }

  @Test
  void only_read_its_object_until_the_write_shows() {
    miss();
    assertEquals("read", probe.rewrite(WRITE).f());
    assertEquals("x", probe.rewrite(OTHER_READ).key());
    ok("read", null);
    assertEquals("read", probe.rewrite(WRITE).f());
    ok("read", 2L);
    assertEquals(WRITE, probe.rewrite(WRITE));
    assertEquals(Optional.empty(), probe.takeFinalRead());
  }

  @Test
  void read_it_at_the_end_until_it_is_known_to_be_lost() {
    miss();
    int reads = 0;
    for (; probe.takeFinalRead().isPresent(); reads++) {
      ok("read", 1L);
    }
    assertEquals(7, reads);
    assertEquals(OTHER_READ, probe.rewrite(OTHER_READ));
    assertEquals("read", probe.rewrite(WRITE).f());
  }

  @Test
  void go_on_reading_after_a_value_out_of_nowhere_unless_it_stays() {
    miss();
    ok("read", 77L);
    ok("read", 1L);
    for (int reads = 0; reads < ObjectChanges.MISSES_OF_LOST_WRITE; reads++) {
      assertEquals("read", probe.rewrite(WRITE).f());
      ok("read", 78L);
    }

    assertEquals(WRITE, probe.rewrite(WRITE));
  }

  @Test
  void give_up_on_final_reads_that_fail() {
    miss();
    assertEquals(
        12, Stream.generate(probe::takeFinalRead).limit(99).filter(Optional::isPresent).count());
  }

  @Test
  void go_on_as_before_if_an_open_operation_explains_the_read() {
    ok("write", 1L);
    ok("read", 5L);
    assertEquals(WRITE, probe.rewrite(WRITE));
    Invocation delete = new Invocation("delete", "x", null);
    assertEquals(delete, probe.rewrite(delete));
    ok("read", null);
    assertEquals(WRITE, probe.rewrite(WRITE));
  }
}
