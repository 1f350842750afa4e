package minos.outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.history.Op;
import minos.model.NilReads;
import minos.model.Register;
import minos.run.TimedCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An outcome")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OutcomeTest {
  private static final Finding CRASH = Finding.of(RunCheck.NODES, false, List.of("n1 crashed."));
  private static final Finding HANG = Finding.of(RunCheck.RECOVERY, true, List.of("No reads."));

  private static Outcome with(Finding... findings) {
    return Outcome.EMPTY.withFindings(List.of(findings));
  }

  @Test
  void is_named_after_the_worst_that_it_has() {
    Verdict stale = Verdict.invalid("linearizable", "A stale read.");
    Finding race = Finding.of(RunCheck.LOG_REPORTS, true, List.of("A race."));

    assertEquals(new Headline(Validity.VALID, "LINEARIZABLE"), with().headline());
    assertEquals(new Headline(Validity.UNKNOWN, "UNKNOWN"), Outcome.aborted("No disk.").headline());
    assertEquals(new Headline(Validity.UNKNOWN, "SERVER FAILED"), with(CRASH).headline());
    assertEquals(new Headline(Validity.INVALID, "DID NOT RECOVER"), with(CRASH, HANG).headline());
    assertEquals(new Headline(Validity.INVALID, "NOT VALID"), with(CRASH, race).headline());
    assertEquals(
        new Headline(Validity.INVALID, "NOT LINEARIZABLE"),
        with(CRASH, HANG).withHistoryVerdict(stale, List.of()).headline());
  }

  @Test
  void counts_one_bug_if_servers_crash_alike_and_then_do_not_answer() {
    assertEquals(List.of(CRASH), with(HANG, CRASH, CRASH).distinctFindings());
  }

  @Test
  void prints_a_cause_and_only_stores_its_consequences() {
    Outcome missed =
        Outcome.EMPTY.withDoubts(
            Doubt.of(RunCheck.FAULTS, Doubt.Rank.CONSEQUENCE, List.of("No kill.")));
    Outcome explained =
        missed.withDoubts(Doubt.of(RunCheck.PROGRESS, Doubt.Rank.CAUSE, List.of("No write.")));

    assertEquals(List.of("No kill."), missed.verdict().reasons());
    assertEquals(List.of("No write."), explained.verdict().reasons());
    assertEquals(Verdict.unknown("faults", "No kill."), explained.runVerdict().parts().getFirst());
  }

  /** As in {@code w1 r}: a write of 1, and then a read that finds nothing. */
  @ParameterizedTest
  @CsvSource({
    "w1 r r, lost write",
    "w1 w2 r1 r1, lost write",
    "w1 r r1, stale read",
    "w1 w2 r1 r2, stale read"
  })
  void tells_a_lost_write_from_a_stale_read_by_whether_the_value_returns(
      String steps, String symptom) {
    List<Op> ops = new ArrayList<>();
    for (String step : steps.split(" ", -1)) {
      Long value = step.length() == 1 ? null : Long.valueOf(step.substring(1));
      String f = step.startsWith("w") ? "write" : "read";
      ops.add(
          new Op(
              ops.size(),
              ops.size(),
              0,
              Op.Type.INVOKE,
              f,
              1L,
              f.equals("write") ? value : null,
              Map.of()));
      ops.add(new Op(ops.size(), ops.size(), 0, Op.Type.OK, f, 1L, value, Map.of()));
    }
    History history = new History(ops);
    Verdict verdict =
        new TimedCheck(Limits.DEFAULT)
            .check(history, new Linearizability(new Register(null, NilReads.ABSENT)))
            .verdict();

    assertEquals(
        List.of(symptom),
        Outcome.EMPTY.withHistoryVerdict(verdict, history.operations()).findings().stream()
            .map(it -> it.signature().reason())
            .toList());
  }
}
