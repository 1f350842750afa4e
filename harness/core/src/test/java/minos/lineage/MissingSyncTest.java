package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import minos.untested.NotTested;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A missing sync that no client has noticed")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MissingSyncTest {
  private static final String SYNCED_ONCE = "5-7 n1 write 9; 6 n1 WRITTEN 9; 6 n1 SYNCED 9";

  @Test
  void is_reported_with_its_write() {
    assertEquals(
        Optional.of(
            "write 9 of key x was acknowledged before a majority had synced it, though no client"
                + " missed it"),
        reasonIn(afterSyncedWrites(3).and(SYNCED_ONCE, "6 n2 WRITTEN 9; 8 n2 SYNCED 9")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"6 n2 WRITTEN 9; 6 n2 SYNCED 9", "6 n2 FILE_SYNC 0", "4-8 n3 wipe"})
  void is_not_reported_if_a_majority_may_have_synced(String events) {
    assertEquals(Optional.empty(), reasonIn(afterSyncedWrites(3).and(SYNCED_ONCE, events)));
  }

  @Test
  void is_not_reported_for_a_store_that_often_syncs_late() {
    assertEquals(Optional.empty(), reasonIn(afterSyncedWrites(2).and(SYNCED_ONCE)));
  }

  private static RunSketch afterSyncedWrites(int count) {
    RunSketch run = RunSketch.of();
    for (int value = 1; value <= count; value++) {
      run.and("1-3 n1 write %1$d; 2 n1,n2 WRITTEN %1$d; 2 n1,n2 SYNCED %1$d".formatted(value));
    }
    return run;
  }

  private static Optional<String> reasonIn(RunSketch run) {
    return MissingSync.in(run.facts(), run.sight()).map(NotTested::reason);
  }
}
