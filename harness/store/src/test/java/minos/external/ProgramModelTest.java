package minos.external;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.List;
import minos.check.Validity;
import minos.library.Histories;
import minos.library.LinearizabilityCheck;
import minos.library.TimedCall;
import minos.local.LocalProgram;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A program as a model")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ProgramModelTest {
  /** A tick may or may not count. */
  private static final String STEP =
"""
import json, os, sys
def step(line):
    q = json.loads(line)
    n = q['state'] or 0
    if q['f'] == 'tick': answer = {'states': [n, n + 1]}
    else: answer = {'state': n} if q['result'] == n else {'impossible': 'wrong count'}
    print(json.dumps(answer), flush=True)
""";

  private static LinearizabilityCheck check(String loop, int read) {
    assumeTrue(LocalProgram.find("python3").isPresent());
    UserProgram program = new UserProgram("it", LocalProgram.of("python3", "-c", STEP + loop));
    List<TimedCall> calls = new ArrayList<>(List.of(TimedCall.ok(0, "read", null, read, 20, 30)));
    for (int client = 0; client < 4; client++) {
      calls.add(TimedCall.ok(client, "tick", null, null, client, 10));
    }
    return LinearizabilityCheck.of(new ProgramModel("own", program), Histories.of(calls));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for line in sys.stdin: step(line)",
        "while chunk := os.read(0, 9999): step(chunk)"
      })
  void may_give_several_states_and_a_reason_however_it_reads(String loop) {
    assertEquals(Validity.VALID, check(loop, 0).verdict().validity());
    assertEquals(Validity.VALID, check(loop, 4).verdict().validity());
    String violation = check(loop, 5).toString();
    assertTrue(
        violation.startsWith("INVALID") && violation.contains("model says: \"wrong count\""),
        violation);
  }
}
