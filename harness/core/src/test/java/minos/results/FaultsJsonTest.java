package minos.results;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import minos.fault.Fault;
import minos.fault.StoredFaults;
import minos.fault.schedule.FaultScript;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("faults.json")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultsJsonTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @TempDir private Path folder = Path.of(".");

  @Test
  void is_a_script_for_another_run() throws Exception {
    Map<String, List<String>> cut = Map.of("n1", List.of("n2"), "n2", List.of("n1"));
    String json =
        FaultsJson.toJson(
            List.of(
                StoredFaults.record(
                    Fault.byLabel("partition-halves").orElseThrow(),
                    cut,
                    5,
                    6L,
                    NODES,
                    9L,
                    NODES,
                    List.of(),
                    3,
                    0,
                    false),
                StoredFaults.record(
                    Fault.byLabel("kill-leader").orElseThrow(),
                    List.of("n3"),
                    20,
                    21L,
                    NODES,
                    null,
                    NODES,
                    List.of(),
                    3,
                    0,
                    false)));

    FaultScript script = FaultsJson.read(written(json), NODES);

    assertEquals(
        List.of(
            new FaultScript.Entry(chosen("partition-halves", cut), 5, OptionalLong.of(9)),
            new FaultScript.Entry(chosen("kill-leader", List.of("n3")), 20, OptionalLong.empty())),
        script.entries());
    assertEquals(folder.resolve("faults.json").toString(), script.source());
  }

  @Test
  void cannot_have_faults_that_exclude_each_other_unless_a_run_had_them() throws IOException {
    String killed = "{'fault':'kill-one','askedNanos':1,'healedNanos':9,'value':['n1']%s}";
    String both = killed + ",{'fault':'pause-one','askedNanos':2,'value':['n1']}";
    String file = ("{'schemaVersion':1,'faults':[" + both + "]}").replace('\'', '"');

    assertEquals(
        folder.resolve("faults.json")
            + ": pause-one at 0.0 s cannot begin while kill-one at 0.0 s is active: n1 is down"
            + " at that time",
        refusal(written(file.formatted(""))));
    Path recorded = written(file.formatted(",\"evidence\":[\"n1: GONE\"]"));
    assertDoesNotThrow(() -> FaultsJson.read(recorded, NODES));
  }

  @Test
  void names_the_keys_that_have_no_effect() throws Exception {
    Path file =
        written(
            """
            {"schemaVersion":1,"faults":[
              {"fault":"kill-n1","askedNanos":1,"proven":true,"comment":"x"},
              {"fault":"kill-n2","askedNanos":2,"lasts":"2s","comment":"y"}]}
            """);

    assertEquals(List.of("comment", "lasts"), FaultsJson.ignoredKeys(file));
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'fault':'burn','askedNanos':1,'value':['n1']} | fault 1: unknown fault 'burn'",
        "{'fault':'kill-one','askedNanos':1,'value':['n9']} | fault 1: kill-one names node n9,"
            + " which is not one of [n1, n2, n3]",
        "{'fault':'kill-one','askedNanos':1,'value':null} | fault 1: kill-one never took effect:"
            + " it has no value",
        "{'fault':'kill-one','askedNanos':'x','value':['n1']} | fault 1: askedNanos must be a"
            + " whole number, not '\"x\"'",
        "{'fault':'kill-n1','askedNanos':1,'healNanos':2} | fault 1: unknown key 'healNanos'; did"
            + " you mean 'healedNanos'?",
        "{'fault':'kill-n1','askedNanos':1,'endNanos':2} | fault 1: unknown key 'endNanos'; did"
            + " you mean 'healedNanos'?",
        "{'fault':'kill-one','askedNanos':1,'values':['n1']} | fault 1: unknown key 'values'; did"
            + " you mean 'value'?",
        "{'falt':'kill-n1','askedNanos':1} | fault 1: unknown key 'falt'; did you mean 'fault'?",
        "{'fault':'kill-one','askedNanos':1,'value':['n1']},{} | fault 2: unknown fault ''"
      })
  void is_refused_with_the_number_of_the_fault(String faults, String why) throws IOException {
    Path file = written(("{'schemaVersion':1,'faults':[" + faults + "]}").replace('\'', '"'));

    FileAccessException failed =
        assertThrows(FileAccessException.class, () -> FaultsJson.read(file, NODES));

    assertEquals(file + ": " + why, failed.getMessage());
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "'comment':'why'",
        "'appliedNanos':2,'healed':false,'healEvidence':[]",
        "'effective':true,'observed':[],'missed':[],'unobserved':[]",
        "'healedNanos':9,'provenNanos':3"
      })
  void may_have_keys_that_are_no_misspelling_of_one_that_it_lacks(String keys) throws Exception {
    String script = "{'faults':[{'fault':'kill-n1','askedNanos':1," + keys + "}]}";

    assertEquals(1, FaultsJson.read(written(script.replace('\'', '"')), NODES).entries().size());
  }

  @Test
  void is_refused_when_it_is_something_else() throws IOException {
    Path json = written("[1]");
    assertEquals(json + " is not a JSON object; restore it from a copy", refusal(json));
    Path newer = written("{\"schemaVersion\":2,\"faults\":[]}");
    assertEquals(
        newer + ": schemaVersion is 2, but this Minos knows only 1; use a newer Minos",
        refusal(newer));
    Path empty = written("{\"schemaVersion\":1,\"faults\":[]}");
    assertEquals(empty + ": the script has no faults; use --faults none instead", refusal(empty));
    assertEquals(
        "cannot read " + folder.resolve("none") + ": no such file",
        refusal(folder.resolve("none")));
  }

  private static String refusal(Path file) {
    return String.valueOf(
        assertThrows(FileAccessException.class, () -> FaultsJson.read(file, NODES)).getMessage());
  }

  private static Fault.Resolved chosen(String label, Object value) {
    return Fault.Resolved.fromStored(Fault.byLabel(label).orElseThrow(), value);
  }

  private Path written(String text) throws IOException {
    return Files.writeString(folder.resolve("faults.json"), text);
  }

  @Test
  void knows_the_finding_of_a_scenario() throws Exception {
    Path file =
        written(
            """
            {"schemaVersion": 1, "finding": "02643819", "failed": 1, "runs": 1, "rounds": 1,
             "causes": ["81f796db"], "beside": ["182237e9"], "test": {}}
            """);

    assertEquals(List.of(), FaultsJson.ignoredKeys(file));
  }

  @Test
  void names_keys_that_are_misplaced_or_have_an_unusable_value() throws Exception {
    Path file =
        written(
            """
            {"schemaVersion": 1, "leader": "n3", "repeat": true,
             "faults": [{"fault": "kill-n3", "askedNanos": 2, "healedNanos": "4s"}]}
            """);

    assertEquals(
        List.of("leader (it belongs inside a fault)", "repeat", "healedNanos (not a number)"),
        FaultsJson.ignoredKeys(file));
    assertEquals(1, FaultsJson.read(file, NODES).entries().size());
    assertEquals(List.of(), FaultsJson.ignoredKeys(written(FaultsJson.toJson(List.of()))));
  }
}
