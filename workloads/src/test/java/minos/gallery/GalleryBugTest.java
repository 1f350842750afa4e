package minos.gallery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A known bug")
@DisplayNameGeneration(ReplaceUnderscores.class)
class GalleryBugTest {
  private static final GalleryBug BUG = bug(Map.of("workload", "register"), "partition");

  @Test
  void explains_the_anomaly_that_it_causes() {
    assertTrue(BUG.explains(found("register", Set.of("stale read"), "partition-leader")));
  }

  @Test
  void explains_no_other_anomaly_even_beside_its_own() {
    assertFalse(BUG.explains(found("register", Set.of("lost update"), "partition-leader")));
    assertFalse(
        BUG.explains(found("register", Set.of("stale read", "lost update"), "partition-leader")));
  }

  @Test
  void explains_nothing_in_another_workload() {
    assertFalse(BUG.explains(found("queue", Set.of("stale read"), "partition-leader")));
  }

  @Test
  void explains_nothing_without_the_fault_that_it_needs() {
    assertFalse(BUG.explains(found("register", Set.of("stale read"), "kill")));
    assertTrue(bug(Map.of(), "kill").explains(found("set", Set.of("stale read"), "kill-leader")));
  }

  @Test
  void is_not_recognized_by_words_in_a_reason() {
    assertFalse(BUG.explains(found("register", Set.of(), "partition")));
    assertFalse(BUG.explains(found("register", Set.of("miscount"), "partition")));
  }

  private static GalleryBug bug(Map<String, String> options, String needs) {
    return new GalleryBug(
        "1.0",
        new KnownBug("reads return old values", "https://example.org/1"),
        new GalleryBug.Symptoms(List.of("stale read", "BUG: revision"), List.of(needs)),
        "",
        options,
        1,
        new GalleryBug.CleanRun("1.1", Map.of()),
        false);
  }

  private static ObservedViolation found(String workload, Set<String> anomalies, String fault) {
    return new ObservedViolation(workload, anomalies, Set.of(fault));
  }
}
