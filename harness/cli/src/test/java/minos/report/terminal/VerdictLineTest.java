package minos.report.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.history.History;
import minos.outcome.Outcome;
import minos.report.run.RunReport;
import minos.report.run.SampleReports;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.run.Coverage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The verdict line")
@DisplayNameGeneration(ReplaceUnderscores.class)
class VerdictLineTest {
  private static final Deployment EXEC = new Deployment("exec", World.PROCESS, 3, List.of(), "");

  @Test
  void names_the_store_as_its_description_does() {
    assertTrue(line("orders db").contains(" · orders db x3 · "), line("orders db"));
    assertTrue(line("minos").contains(" · exec minos.yaml x3 · "), "named after its file");
  }

  @Test
  void counts_no_operations_if_the_verdict_comes_from_the_live_check_alone() {
    assertTrue(line("db").endsWith(" · seed " + SampleReports.TEST.seed()), line("db"));
  }

  private static String line(String store) {
    minos.run.Test same = SampleReports.TEST;
    minos.run.Test test =
        new minos.run.Test(
            EXEC.running(List.of("my/minos.yaml")),
            same.clients(),
            same.faults(),
            same.time(),
            same.seed());
    RunInfo info = SampleReports.INFO.withTest(test).withStoreName(store);

    return VerdictLine.of(
        RunReport.of(
            new FinishedRun(
                new RunFolder(Path.of("")),
                info,
                new History(List.of()),
                Outcome.EMPTY,
                List.of(),
                Coverage.NONE,
                0)));
  }

  @Test
  void names_the_program_or_store_description_that_users_bring() {
    assertEquals("exec", VerdictLine.systemLabel(EXEC));
    assertEquals(
        "exec redis.yaml", VerdictLine.systemLabel(EXEC.running(List.of("../my/redis.yaml"))));
    assertEquals(
        "exec node server.js --with-a-very-l...",
        VerdictLine.systemLabel(
            EXEC.running(List.of("/usr/bin/node", "./server.js", "--with-a-very-long-option"))));
  }
}
