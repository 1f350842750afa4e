package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.NodeSwitchingGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Reads of suspect objects")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RereadsTest {

  private static final long SECOND = 1_000_000_000;
  private final Rereads rereads = new Rereads();

  private void write(long key, Op.Type outcome, long tookNanos) {
    assertEquals(
        Optional.empty(),
        rereads.recordAndNextRead(new Invocation("write", key, 1L), outcome, 0, tookNanos));
  }

  /** The keys that are read one after the other once a read has succeeded. */
  private List<Object> chain(long nanos) {
    List<Object> keys = new ArrayList<>();
    Invocation first = new Invocation("read", 99L, null);
    for (Optional<Invocation> next = rereads.recordAndNextRead(first, Op.Type.OK, nanos, nanos);
        next.isPresent();
        next = rereads.recordAndNextRead(next.get(), Op.Type.OK, nanos, nanos)) {
      keys.add(next.get().key());
    }
    return keys;
  }

  @Test
  void cover_the_changes_around_a_fault_under_each_new_leader_the_newest_first() {
    LongStream.rangeClosed(1, 10).forEach(key -> write(key, Op.Type.OK, 1));
    rereads.afterFault();
    write(11, Op.Type.FAIL, 1);
    write(12, Op.Type.FAIL, SECOND);
    write(13, Op.Type.OK, 1);

    for (long election = 1; election <= 2; election++) {
      rereads.afterElection(election * SECOND, Optional.empty());
      assertEquals(
          List.of(), chain(election * SECOND - 1), "a read that the old leader may have answered");
      assertEquals(List.of(13L, 12L, 10L, 9L, 8L, 3L, 2L, 1L), chain(election * SECOND));
      assertEquals(List.of(), chain(election * SECOND));
    }
  }

  @Test
  void ask_for_the_latest_change_during_an_election_but_leave_changes_alone() {
    write(7, Op.Type.OK, 1);
    rereads.afterFault();
    Invocation read = new Invocation("read", 1L, null);
    Invocation write = new Invocation("write", 1L, 5L);

    assertEquals(
        List.of(read, new Invocation("read", 7L, null), write),
        Stream.of(read, read, write).map(rereads::redirectIfDue).toList());
  }

  @Test
  void take_the_first_changes_of_a_new_leader_to_the_former_one() {
    assertEquals(List.of(), chain(0));
    rereads.afterElection(SECOND, Optional.of("n2"));

    List<Invocation> reads =
        LongStream.rangeClosed(1, 5)
            .mapToObj(key ->
                rereads.recordAndNextRead(
                    new Invocation("write", key, 1L), Op.Type.OK, SECOND, SECOND))
            .flatMap(Optional::stream)
            .toList();

    assertEquals(
        LongStream.rangeClosed(1, 3)
            .mapToObj(
                key -> NodeSwitchingGenerator.routeTo("n2", new Invocation("read", key, null)))
            .toList(),
        reads);
  }
}
