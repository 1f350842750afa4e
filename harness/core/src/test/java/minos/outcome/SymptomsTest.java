package minos.outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Collectors;
import minos.check.Counterexample;
import minos.check.Verdict;
import minos.check.proof.Certificate;
import minos.check.proof.Reason;
import minos.history.Operation;
import minos.recorded.SequentialHistory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The symptoms of a history whose second operation misses the first")
class SymptomsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "write 1; read -> nil; read -> nil | lost write",
        "write 1; read -> nil; read -> 1 | stale read",
        "write 1; read -> nil; write 2; read -> 2 | a read that goes back",
        "write 1; read -> nil; read -> 0 | a read that goes back",
        "write 1; read -> nil; read -> 7 | a read that goes back, unwritten",
        "write 1; read -> nil; write 2 -> 7 | a read that goes back",
        "write 1; read -> nil; read nil :key 2 -> 7 :key 2 | lost write",
        "write 1; read -> 7 | lost write",
        "add 1; read -> []; read -> [1 7] | a read that goes back, unwritten",
        "add 1; read -> 0; add 1; read -> 2 | a read that goes back",
      })
  void depend_on_what_later_reads_return(String operations, String symptoms) {
    List<Operation> history = SequentialHistory.of(operations).history().operations();
    var certificate =
        new Certificate.InProse(
            "a read that goes back", history.subList(0, 2), Reason.of("Wrong."), true);
    Verdict verdict =
        Verdict.invalid("register", new Counterexample(history.get(1), List.of(), certificate));

    assertEquals(
        symptoms.replace("unwritten", Symptoms.UNWRITTEN_VALUE),
        Symptoms.findings(RunCheck.HISTORY, verdict, history).stream()
            .map(it -> it.signature().reason())
            .collect(Collectors.joining(", ")));
  }
}
