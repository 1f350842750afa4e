package minos.check.aggregate.revision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.aggregate.AggregateChecks;
import minos.history.History;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;

@DisplayName("The check of a store with revisions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WatchCheckTest {
  /** Revision 4 is a change of somebody else, and 6 that of a transaction of unknown outcome. */
  private static final String HISTORY =
      """
      range {} -> {"revision":1,"count":0,"found":[]}
      txn {"then":[["put","a",1]]} -> {"revision":2,"succeeded":true,"results":[null]}
      txn {"then":[["put","a",2],["put","b",3]]} -> {"revision":3,"succeeded":true,"results":[null,null]}
      txn {"if":[["a","version",2]],"then":[["delete","b"]]} -> {"revision":5,"succeeded":true,"results":[1]}
      txn {"then":[["put","c",4]]}
      range {"key":"a","back":4} -> {"revision":6,"at":2,"count":1,"found":[["a",1,2,1]]}
      watch {} -> {"start":1,"after":1,"changes":[[2,1,"a"],[3,2,"a"],[3,3,"b"],[4],[5,null,"b"]]}
      watch {} -> {"start":1,"after":5,"changes":[[6,4,"c"]]}
      range {} -> {"revision":6,"count":2,"found":[["a",2,3,2],["c",4,6,1]]}
      watch-all {} -> {"after":5,"changes":[[6,4,"c"] ]}
      """;

  @Test
  void accepts_a_history_with_gaps_in_its_revisions() throws Exception {
    Verdict verdict = check(HISTORY);

    assertEquals(Validity.VALID, verdict.validity(), verdict::toString);
  }

  @ParameterizedTest(name = "{2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
              [3,3,"b"],[4]                  | [4]                                | it has missed that change
              [4],[5,null,"b"]               | [5],[5,null,"b"]                   | had all changes up to revision 5
              [4],[5,null,"b"]               | [2],[5,null,"b"]                   | its progress goes back
              "changes":[[6,4,"c"]]          | "changes":[[3,2,"a"]]              | duplicate or out of order
              "start":1,"after":5            | "start":9,"after":9                | had asked for the changes after revision 9
              "changes":[[6,4,"c"]]          | "changes":[[6,9,"c"]]              | which nobody wrote
              "changes":[[6,4,"c"]]          | "changes":[[7,4,"c"]]              | got the value 4 of c at revision 7
              {"revision":5,"succeeded"      | {"revision":3,"succeeded"          | at revision 3, but
              {"revision":6,"at":2           | {"revision":3,"at":2               | saw revision 3
              "found":[["a",1,2,1]]          | "found":[["a",2,3,2]]              | the preceding changes produce
              ["a",2,3,2],["c"               | ["a",1,2,1],["c"                   | unchanged from revision 2 to 6
              ["a",2,3,2],["c"               | ["a",2,3,1],["c"                   | the preceding changes produce
              2,"found":[["a",2,3,2],["c"    | 1,"found":[["c"                    | did not find a at revision 6
              ["a","version",2]              | ["a","version",1]                  | the preceding changes produce
          "changes":[[6,4,"c"] ]         | "changes":[[6,4,"c"],[7,null,"a"]] | which nobody made
          {"after":5,"changes":[[6,4,"c"] ] | {"after":3,"changes":[]         | had made revision 5 before
          [["put","c",4]]                | [["put","c",4],["put","d",5]]      | no transaction produces that revision
          """)
  void finds_one_wrong_result(String right, String wrong, String reason) throws Exception {
    Verdict verdict = check(HISTORY.replace(right, wrong));

    assertEquals(Validity.INVALID, verdict.validity(), verdict::toString);
    assertTrue(String.join("", verdict.reasons()).contains(reason), verdict::toString);
  }

  @Test
  void names_each_anomaly_of_a_history() throws Exception {
    Verdict verdict = check(HISTORY.replace("[4],[5,", "[2],[5,").replace("6,\"at\"", "3,\"at\""));

    assertEquals(
        Set.of("progress that goes back", "a revision that goes back"),
        Verdicts.counterexamples(verdict)
            .map(it -> it.certificate().anomalyName())
            .collect(Collectors.toSet()));
  }

  /** One operation after the other; one without a result has an unknown outcome. */
  private static Verdict check(String lines) throws Exception {
    ObjectReader json =
        new ObjectMapper().readerFor(Object.class).with(DeserializationFeature.USE_LONG_FOR_INTS);
    List<Op> ops = new ArrayList<>();
    for (String line : lines.lines().toList()) {
      String[] parts = line.split(" -> | ", 3);
      int process = ops.size();
      ops.add(
          new Op(
              ops.size(),
              ops.size(),
              process,
              Op.Type.INVOKE,
              parts[0],
              null,
              json.readValue(parts[1]),
              Map.of()));
      ops.add(
          new Op(
              ops.size(),
              ops.size(),
              process,
              parts.length == 3 ? Op.Type.OK : Op.Type.INFO,
              parts[0],
              null,
              parts.length == 3 ? json.readValue(parts[2]) : null,
              Map.of()));
    }
    return AggregateChecks.named("watch")
        .orElseThrow()
        .check(new History(ops), new Budget(Duration.ofSeconds(10), System::nanoTime));
  }
}
