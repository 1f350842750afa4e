package minos.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.outcome.Cause;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.schema.StoredJsonFormat;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

@DisplayName("The findings in verdict.json")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OutcomeJsonTest {
  @Test
  void have_the_cause_of_the_run_once() {
    Cause cause = new Cause(Cause.Kind.SKIPPED, "write 1", List.of(), List.of(), List.of(), "");
    List<Finding> findings =
        List.of(
            Finding.of(RunCheck.HISTORY, true, List.of("Stale.")).with(cause),
            Finding.of(RunCheck.BALLAST, true, List.of("Dirty.")).with(cause));
    ObjectNode root = StoredJsonFormat.VERDICT.newObject();

    OutcomeJson.write(Outcome.EMPTY.withFindings(findings), root);

    assertEquals(
        List.of("skipped", ""),
        root.path("findings").valueStream().map(it -> it.at("/cause/class").asString()).toList());
  }
}
