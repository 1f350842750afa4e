package minos.recorded;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.history.Columns;
import minos.history.Operation;
import minos.history.format.FieldNames;
import minos.history.read.LoadedHistory;
import minos.history.read.event.MissingEventCounts;
import minos.history.read.event.MissingEventKind;
import minos.model.NilReads;
import minos.recorded.infer.JepsenTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A recorded history")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RecordedHistoryTest {
  private static final String GOOD = "write 1; read -> 1";
  private static final String BAD = "write 1; read -> 2";

  private final List<String> doubts = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private MissingEventCounts missing = MissingEventCounts.NONE;
  private boolean needsCompletions;
  private @Nullable String initial;

  private LoadedHistory loaded(Columns columns) {
    var none =
        new LoadedHistory.OtherReadings(List.of(), FieldNames.DEFAULT, names -> loaded(columns));
    return new LoadedHistory(columns, List.of(), missing, List.of(), doubts, none);
  }

  private Decision check(String operations) throws UncheckableHistoryException {
    LoadedHistory history = loaded(SequentialHistory.of(operations));
    RecordedCheck.requireValues(history.columns());
    var choice = new CheckerChoice(initial, NilReads.ABSENT, CheckerChoice.Algorithm.AUTO, 1);
    Decision result =
        new RecordedCheck<RuntimeException>(
                columns -> choice.inferCheckers(columns, JepsenTest.NONE),
                (columns, checker) ->
                    checker.check(columns, new Budget(Duration.ofHours(1), () -> 0L)),
                new RecordedCheck.Settings(needsCompletions, false, Optional.empty()))
            .check(history);
    warnings.addAll(RecordedCheck.warnings(history, result));
    return result;
  }

  private Verdict verdict(String operations) {
    return assertDoesNotThrow(() -> check(operations)).verdict();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "VALID | write 1; read -> 1",
        "INVALID | write 1 -> 7; read -> 2",
        "VALID | enqueue 3; enqueue 5; dequeue -> 3",
        "VALID | read -> nil; add 1; read -> 1",
        "INVALID | enqueue 5; enqueue 3; dequeue -> 4",
        "VALID | add 1 -> [1 true]; read -> [1]",
        "VALID | generate -> 1; generate -> 2",
        "INVALID | write; read -> 1",
        "INVALID | generate -> 1; generate -> 1",
        "VALID | txn [[:append 1 1]]; txn [[:r 1 nil]] -> [[:r 1 [1]]]",
        "INVALID | txn [[:append 1 1]]; txn [[:r 1 nil]] -> [[:r 1 [2]]]",
      })
  void has_a_verdict_if_all_fitting_models_agree(Validity validity, String operations) {
    assertEquals(validity, verdict(operations).validity());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "enqueue 5; enqueue 3; dequeue -> 3 | with --model fifo-queue it is not linear",
        "enqueue 5; enqueue 3; dequeue -> 5 | with --model priority-queue it is not linear",
        "enqueue 5; enqueue 3; dequeue -> 3 | --model fifo-queue or --model priority-queue",
        "acquire -> 5; release; acquire -> 4 | with --model mutex it is linearizable",
        "write 1 -> 7; read -> 1 | found no violation, but ignores what write returns",
        "enqueue 1 -> 7; dequeue -> 1 | ignores what enqueue returns",
        "enqueue 1; enqueue 2; drain -> [1 1 2] | --checks at-least-once",
        "add 1; read -> nil | --nil-reads null or --nil-reads any",
        "write 1; cas [2 3] -> 4; read -> 1 | may mean that it was refused",
        "generate -> 1; generate -> nil | add --checks unique-ids",
        "read -> {0 5, 1 5} | needs pairs of reads",
      })
  void is_unknown_if_a_guess_could_decide_or_too_little_was_checked(
      String operations, String reason) {
    Verdict verdict = verdict(operations);

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(verdict.reasons().getFirst().contains(reason), verdict.reasons()::toString);
  }

  @Test
  void is_unknown_if_a_transaction_lacks_the_answer_to_a_step() throws Exception {
    Columns columns = SequentialHistory.of("txn [[:append 1 1] [:r 1 nil]] -> [[:append 1 1]]");
    List<ChosenChecker> choices =
        assertDoesNotThrow(() -> CheckerChoice.defaults().inferCheckers(columns, JepsenTest.NONE));

    Decision result =
        new RecordedCheck<RuntimeException>(
                any -> choices,
                (any, checker) -> Verdict.valid("serializable"),
                RecordedCheck.Settings.DEFAULT)
            .check(loaded(columns));

    assertEquals(Validity.UNKNOWN, result.verdict().validity());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NOTHING | true | VALID | INVALID",
        "COMPLETION | false | UNKNOWN | INVALID",
        "COMPLETION | true | UNKNOWN | UNKNOWN",
        "INVOCATION | false | UNKNOWN | UNKNOWN",
      })
  void is_unknown_if_skipped_lines_may_change_its_verdict(
      MissingEventKind kind, boolean needsThem, Validity ofGood, Validity ofBad) {
    missing = new MissingEventCounts(Map.of(kind, 1L));
    needsCompletions = needsThem;

    assertEquals(ofGood, verdict(GOOD).validity());
    assertEquals(ofBad, verdict(BAD).validity());
    assertEquals(
        ofBad == Validity.UNKNOWN, verdict(BAD).reasons().getLast().contains("may have caused"));
  }

  @Test
  void loses_a_pass_to_a_doubt_of_its_reader_and_keeps_a_violation_with_a_warning() {
    doubts.add("The file ends early.");

    assertEquals(Validity.UNKNOWN, verdict(GOOD).validity());
    assertEquals(List.of(), warnings);
    assertEquals(Validity.INVALID, verdict(BAD).validity());
    assertEquals(doubts, warnings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "write 1; write; failed write; read | count as writes of nil (1 of them)",
      })
  void warns_of_input_that_its_model_did_not_use(String operations, String warning) {
    assertDoesNotThrow(() -> check(operations));

    assertTrue(warnings.getFirst().contains(warning), warnings::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "write; read | record what each write wrote",
        "write nil :a 1 :b 2; read | (the events have a, b)",
        "write 3; enqueue 3 | no model supports all of its operations (enqueue, write)",
        "write 3; read -> [4] | writes have single values, but a read returns [4]",
        "txn [[:w 1 1] [:scan 1 2]] | has the step [scan, 1, 2]",
        "write 1; read -> 1; cas 3 | the nearest is cas-register",
      })
  void is_refused_with_advice_if_nothing_can_check_it(String operations, String advice) {
    String message =
        assertThrows(UncheckableHistoryException.class, () -> check(operations)).toString();

    assertTrue(message.contains(advice), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "5 | read -> 5; write 1",
        "x=5,y=nil | txn [[:r \"x\" nil] [:r \"y\" nil]] -> [[:r \"x\" 5] [:r \"y\" nil]]",
      })
  void begins_with_the_given_value(String value, String operations) {
    assertEquals(Validity.INVALID, verdict(operations).validity());
    initial = value;
    assertEquals(Validity.VALID, verdict(operations).validity());
  }

  @Test
  void is_refused_if_its_model_cannot_begin_with_the_given_value() {
    initial = "five";

    String message =
        assertThrows(UncheckableHistoryException.class, () -> check("add 1; read -> 1")).toString();
    assertTrue(message.contains("a counter cannot have this initial value"), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "write 1; read -> 1 | register | --model",
        "get -> \"\"; put \"a\" | key-value, initially the empty string | --model",
        "generate -> 1 | unique-ids | --checks",
        "txn [[:append 1 1]] | transactions | --consistency",
      })
  void says_which_model_was_inferred_and_how_to_change_it(
      String operations, String name, String option) {
    AssumedModel model = assertDoesNotThrow(() -> check(operations)).choice().model();

    assertEquals(
        name + " (inferred from the operations, change with " + option + ")", model.label());
    assertEquals("operations", model.source().label());
  }

  @Test
  void of_etcd_gives_all_but_its_watches_to_the_model_whose_violation_counts() {
    Columns report = SequentialHistory.of("failed watch; range");
    Checker model =
        new Checker() {
          @Override
          public String name() {
            return "etcd";
          }

          @Override
          public Verdict check(Columns history, Budget budget) {
            assertEquals(
                List.of("range"),
                history.history().operations().stream().map(Operation::f).toList());
            return Verdict.invalid(name(), "A stale range.");
          }
        };

    assertTrue(EtcdReportChecker.fits(report));
    assertFalse(EtcdReportChecker.fits(SequentialHistory.of("watch")));
    assertFalse(EtcdReportChecker.fits(SequentialHistory.of("watch; write 1")));
    assertEquals(
        Validity.INVALID,
        new EtcdReportChecker(model)
            .check(report, new Budget(Duration.ofHours(1), () -> 0L))
            .validity());
  }

  @Test
  void is_unknown_if_no_operation_or_no_read_succeeded() {
    assertEquals(Validity.UNKNOWN, verdict("failed write 1").validity());
    assertEquals(Validity.UNKNOWN, verdict("write 1; failed read").validity());
    assertEquals(Validity.VALID, verdict("write 1; failed read; cas [1 2]").validity());
  }

  @Test
  void gives_initial_values_to_transactions_too() {
    Columns columns = SequentialHistory.of("txn [[:w 1 1]]");
    Function<String, CheckerChoice> given =
        value -> new CheckerChoice(value, NilReads.ABSENT, CheckerChoice.Algorithm.AUTO, 1);

    assertEquals(0L, given.apply("0").txnInitialValue(columns));
    assertEquals(Map.of("x", 5L), given.apply("x=5").txnInitialValue(columns));
  }

  @Test
  void that_fits_two_models_has_the_verdict_of_each() {
    Decision result = assertDoesNotThrow(() -> check("enqueue 5; enqueue 3; dequeue -> 3"));

    assertEquals("fifo-queue or priority-queue", result.choice().model().name());
    assertEquals(
        List.of(Validity.INVALID, Validity.VALID),
        result.verdict().parts().stream().map(Verdict::validity).toList());
  }

  @Test
  void keeps_an_initial_zero_of_transactions_unless_its_format_reads_zero_as_nil() {
    var choice = new CheckerChoice("0", NilReads.ABSENT, CheckerChoice.Algorithm.AUTO, 1);

    assertEquals(0L, choice.txnInitialValue(SequentialHistory.of("txn [[:w 1 1]]")));
    assertNull(choice.txnInitialValue(SequentialHistory.parse("w(1,1,0,0)\nr(1,1,1,1)\n")));
  }
}
