package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import minos.check.Counts;
import minos.check.Validity;
import minos.check.Verdict;
import minos.run.trust.RunTrustCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The settings of a workload")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WorkloadSettingsTest {
  @Test
  void have_the_default_where_nothing_is_set() {
    assertEquals(4, WorkloadSettings.NONE.count("max", 4));
    assertEquals(Optional.empty(), WorkloadSettings.NONE.availability());
  }

  @ParameterizedTest
  @CsvSource({"total, 1", "1, 1", "0.5, 0.5", ".999, 0.999", "0, 0"})
  void require_a_share_of_successful_operations(String text, double share) {
    assertEquals(Optional.of(share), settings("availability", text).availability());
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "99", "-1", "1.5", "99%", ""})
  void refuse_any_other_availability(String text) {
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class, () -> settings("availability", text).availability());

    assertEquals(
        "availability=" + text + ": must be total, or a number from 0 to 1", refused.getMessage());
  }

  @Test
  void choose_the_servers_that_answer_reads() {
    assertFalse(WorkloadSettings.NONE.readsFromAll());
    assertTrue(WorkloadSettings.NONE.readingFromAll().readsFromAll());
    assertEquals(
        "read-from=any: must be leader or all",
        assertThrows(
                IllegalArgumentException.class, () -> settings("read-from", "any").readsFromAll())
            .getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "1.5", "many", ""})
  void refuse_a_count_below_1(String text) {
    assertThrows(IllegalArgumentException.class, () -> settings("max", text).count("max", 4));
  }

  @Test
  void make_a_run_invalid_in_which_too_few_operations_succeed() {
    Counts operations = new Counts(2000, 1997, 1, 2);

    Verdict verdict = RunTrustCheck.checkAvailability(operations, 1);

    assertEquals(Validity.INVALID, verdict.validity());
    assertEquals(
        List.of("Only 1,997 of 2,000 operations succeeded (99.85 %), but the test requires all."),
        verdict.reasons());
    assertEquals(Validity.VALID, RunTrustCheck.checkAvailability(operations, 0.998).validity());
  }

  @Test
  void name_the_required_share_as_users_write_it() {
    Verdict verdict = RunTrustCheck.checkAvailability(new Counts(100, 1, 99, 0), 0.07);

    assertEquals(
        List.of("Only 1 of 100 operations succeeded (1.00 %), but the test requires 7.00 %."),
        verdict.reasons());
  }

  @Test
  void leave_out_of_reports_what_the_system_sets_by_itself() {
    WorkloadSettings usual = settings(WorkloadSettings.USUAL_READS_PER_NODE, "10");

    assertEquals(OptionalInt.of(10), usual.readsPerNode());
    assertEquals("", usual.label());
    assertEquals("reads-per-node=5", settings("reads-per-node", "5").label());
    assertEquals(OptionalInt.empty(), WorkloadSettings.NONE.readsPerNode());
  }

  private static WorkloadSettings settings(String name, String value) {
    return new WorkloadSettings(Map.of(name, value));
  }
}
