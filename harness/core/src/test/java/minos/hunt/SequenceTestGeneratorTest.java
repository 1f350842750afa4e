package minos.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import minos.cluster.Capability;
import minos.fault.schedule.KnownSequences;
import minos.results.SampleRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A test of known sequences")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SequenceTestGeneratorTest {
  private static final List<minos.run.Test> MANY =
      LongStream.range(0, 300).mapToObj(seed -> drawn(seed, Map.of())).toList();

  @Test
  void is_the_same_from_the_same_seed() {
    assertEquals(drawn(7, Map.of()), drawn(7, Map.of()));
  }

  @Test
  void comes_to_every_sequence() {
    Set<String> seen =
        MANY.stream().flatMap(test -> test.faults().names().stream()).collect(Collectors.toSet());

    KnownSequences.names()
        .forEach(sequence -> assertTrue(seen.containsAll(sequence), sequence + " in " + seen));
  }

  @Test
  void never_lets_members_leave_while_disks_forget() {
    MANY.forEach(test ->
        assertFalse(
            (has(test, "wipe") || has(test, "disk-flip")) && has(test, "members"), test::toString));
  }

  @Test
  void mostly_has_the_usual_network_and_disks() {
    long unusual = MANY.stream().filter(test -> test.deployment().swarm()).count();

    assertTrue(unusual > 40 && unusual < 120, unusual + " of 300");
  }

  @Test
  void leaves_out_sequences_that_the_store_does_not_support() {
    Map<Capability, String> lacks = Map.of(Capability.MEMBER_ROLES, "fixed roles");

    assertTrue(
        LongStream.range(0, 100)
            .mapToObj(seed -> drawn(seed, lacks))
            .noneMatch(test -> has(test, "members")));
  }

  private static boolean has(minos.run.Test test, String fault) {
    return test.faults().names().stream().anyMatch(kind -> kind.startsWith(fault));
  }

  private static minos.run.Test drawn(long seed, Map<Capability, String> lacks) {
    return new TargetedTestGenerator(SampleRun.TEST.withSeed(seed), true, lacks)
        .drawKnownSequences();
  }
}
