package minos.suite.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.outcome.Finding;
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
}
