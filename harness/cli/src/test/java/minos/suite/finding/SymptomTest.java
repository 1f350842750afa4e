package minos.suite.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import minos.outcome.Cause;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SymptomTest {

  @ParameterizedTest
  @CsvSource({
    "java.io.EOFException, org.example.log.Reader.next, 'EOFException, in Reader.next'",
    "no raft.meta.TMP, example.com/io.wal.Open, 'no raft.meta.TMP, in example.com/io.wal.Open'",
    "io.EOF, main.store.Apply, 'io.EOF, in main.store.Apply'"
  })
  void omits_only_Java_packages(String reason, String frame, String expected) {
    Signature signature = new Signature(reason, List.of(frame));
    Symptom symptom =
        new Symptom("store", Finding.Kind.CRASH, signature, /* needsFaultsToIdentify= */ false);

    assertEquals("crash: " + expected, symptom.describe());
  }

  @ParameterizedTest
  @CsvSource({
    "stale read, skipped",
    "a value out of nowhere, a value out of nowhere (weak identity)"
  })
  void is_the_cause_of_the_run_unless_nobody_wrote_the_value(String anomaly, String expected) {
    Finding finding =
        Finding.of(RunCheck.HISTORY, true, List.of("wrong"))
            .with(new Signature(anomaly, List.of()), Finding.Evidence.of(Optional.empty()))
            .with(new Cause(Cause.Kind.SKIPPED, "", List.of(), List.of(), List.of(), ""));

    assertEquals(expected, Symptom.of(finding, "store", "register").signature().reason());
  }
}
