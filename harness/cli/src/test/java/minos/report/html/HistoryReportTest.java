package minos.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import minos.check.Budget;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.history.Columns;
import minos.history.format.FieldNames;
import minos.history.read.HistoryReader;
import minos.history.read.event.MissingEventCounts;
import minos.model.Register;
import minos.report.statistics.OperationCounts;
import minos.report.terminal.CheckReportText.Summary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The page of a history that is too long to draw")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HistoryReportTest {
  private static final String READ = "2 :invoke :read nil\n2 :ok :read 2\n";
  private static final String WRONG = "0 :invoke :read nil\n0 :ok :read 7\n";

  @ParameterizedTest
  @CsvSource({"30, 30, 22 to 41", "3, 57, 1 to 20", "57, 3, 43 to 62"})
  void holds_the_part_around_the_contradiction(int before, int after, String drawn)
      throws Exception {
    String text =
        "1 :invoke :write 2\n1 :ok :write 2\n" + READ.repeat(before) + WRONG + READ.repeat(after);
    Columns history =
        HistoryReader.load(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                "h",
                false,
                FieldNames.DEFAULT)
            .columns();
    Verdict verdict =
        new Linearizability(new Register())
            .check(history, new Budget(Duration.ofHours(1), () -> 0L));
    Summary summary =
        new Summary(
            "h",
            "linearizable",
            "register",
            OperationCounts.of(history),
            MissingEventCounts.NONE,
            verdict,
            0);

    HistoryReport report = HistoryReport.of(summary, history, 20);
    String page = report.toHtml();

    assertEquals(20, report.timeline().spans().size());
    assertTrue(
        page.contains("The charts show operations " + drawn + " of 62."), report.notes()::toString);
    assertTrue(page.contains("fits no order"), page);
  }
}
