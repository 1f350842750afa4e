package minos.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("The finding of a hung replica")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class PostMortemTest {
  private static final String IDLE =
      "goroutine 1 [select]:\nmain.serve()\n\t/src/main.go:7 +0x1d\n";
  private static final String BLOCKED =
      "goroutine 2 [chan send]:\nmain.flush()\n\t/src/main.go:9 +0x1d\n";
  private static final Finding CLUSTER = Finding.of(RunCheck.RECOVERY, false, List.of("It hangs."));
  private static final Finding REPLICA =
      CLUSTER.with(
          new Signature("a replica did not recover", List.of()),
          Finding.Evidence.at("n2", OptionalLong.empty(), ""));

  @Test
  void ignores_the_stacks_of_healthy_nodes() {
    Finding hang = withStacks(REPLICA, BLOCKED, IDLE);

    assertTrue(hang.evidence().report().startsWith("n2, 1 thread"), hang::toString);
    assertFalse(hang.hasSpecificSignature());
  }

  @Test
  void differs_from_that_of_a_hung_cluster() {
    assertFalse(REPLICA.isSameBugAs(CLUSTER));
    assertNotEquals(
        withStacks(CLUSTER, IDLE, IDLE).fingerprint(),
        withStacks(REPLICA, IDLE, IDLE).fingerprint());
  }

  @Test
  void equals_that_of_a_cluster_with_the_same_deadlock() {
    assertEquals(
        withStacks(CLUSTER, BLOCKED, IDLE).fingerprint(),
        withStacks(REPLICA, IDLE, BLOCKED).fingerprint());
  }

  private static Finding withStacks(Finding hang, String n1Stacks, String n2Stacks) {
    return PostMortem.withStacks(hang, new TreeMap<>(Map.of("n1", n1Stacks, "n2", n2Stacks)));
  }
}
