package minos.report.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.StoredFaults;
import minos.history.History;
import minos.history.Op;
import minos.history.read.HistoryReader;
import minos.model.Register;
import minos.report.Paint;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.report.run.SampleReports;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The terminal report")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TerminalReportTest {

  @Test
  void shows_a_contradiction_with_all_that_is_known_about_it() {
    String text = TerminalReport.of(SampleReports.staleRead(), Paint.NONE, 100, true);

    assertEquals(
        """
        NOT LINEARIZABLE · register key 3 · raft-kv x5 · partition,kill · seed 8123 · 4 ops (3 ok, 0 fail, 1 info)
          why     stale read on key 3: process 6 read 3 at 14.213 s, although process 2 wrote 4 at 13.880 s,
                  before that read began.
          finding contradiction 6cb6ffd7: missing write (common to many bugs)

          the smallest contradiction, key 3
            from      to        process  node  op       result
            12.000 s  12.004 s  1              write 3  ok
            13.870 s  13.880 s  2              write 4  ok
            14.200 s  14.213 s  6        n1    read     ok 3   <- fits no order
          active faults: partition-halves n1 drops n2 n3 (13.000 s to 16.300 s)

          ops     0.6 ops/s · read p50 13.0 ms, p99 13.0 ms · write p50 4.00 ms, p99 10.0 ms
          faults  partition: 1 requested, 1 proven, 1 healed, active for 3.30 s; 2 ops ok meanwhile, no
                  recovery
          folder  results/raft-kv-register/20261121T070000.000
          repeat  ./minos run --in sim --faults partition,kill --seed 8123
          next    ./minos shrink results/raft-kv-register/20261121T070000.000
        """,
        text);
  }

  /** An overloaded machine may explain that a server exited, but never a stale read. */
  @Test
  void shows_what_else_was_wrong_with_a_run_apart_from_its_violation() {
    String text = TerminalReport.of(SampleReports.staleReadWithDoubts(), Paint.NONE, 100, true);

    assertTrue(
        text.contains(
            """
                      before that read began.
              finding contradiction 6cb6ffd7: missing write (common to many bugs)

              the smallest contradiction, key 3
            """),
        text);
    assertTrue(
        text.contains(
            """
              also    Node failed without an injected fault: n1 exited.
                      The machine was overloaded, which may explain this: load 40 on 2 processors.
              ops     \
            """),
        text);
  }

  @Test
  void has_the_command_for_the_logs_since_a_store_stopped_to_serve_clients() {
    String text = TerminalReport.of(SampleReports.unrecovered(), Paint.NONE, 100, true);

    assertTrue(text.startsWith("DID NOT RECOVER · register"), text);
    assertTrue(
        text.contains(
            "  logs    ./minos trace results/raft-kv-register/20261121T070000.000 --from 12s\n"),
        text);
  }

  @Test
  void breaks_lines_between_words_but_never_what_is_to_be_copied() {
    String text = TerminalReport.of(SampleReports.staleRead(), Paint.NONE, 60, true);

    for (String line : text.lines().toList()) {
      assertTrue(
          line.length() <= 60
              || line.startsWith("NOT LINEARIZABLE")
              || line.contains("./minos ")
              || line.contains("<- fits"),
          line);
    }
    assertTrue(text.contains("repeat  ./minos run --in sim --faults partition,kill --seed 8123\n"));
  }

  @Test
  void says_why_a_fault_without_a_target_is_not_proven() {
    FaultRecord missed =
        StoredFaults.record(
            Fault.byLabel("kill-one").orElseThrow(),
            FaultValue.Nodes.EMPTY,
            1,
            1L,
            List.of(),
            2L,
            List.of(),
            List.of(),
            0,
            0,
            false);
    RunReport run =
        SampleReports.report(
            new History(List.of()), Verdict.valid("linearizable"), List.of(missed));

    String text = TerminalReport.of(run, Paint.NONE, 100, true);

    assertTrue(text.contains("kill: 1 requested (1 not applicable), 0 proven"), text);
  }

  @Test
  void says_how_a_system_took_its_faults() {
    String text = TerminalReport.of(SampleReports.busy(4_000), Paint.NONE, 100, true);

    assertTrue(text.startsWith("LINEARIZABLE · register · raft-kv x5"), text);
    assertTrue(text.contains("pause: 1 requested, 0 proven, 1 healed"), text);
    assertTrue(text.contains("kill: 1 requested, 1 proven, 1 healed"), text);
    assertFalse(text.contains("contradiction"), text);
  }

  @Test
  void uses_escape_codes_only_where_colour_is_wanted() {
    assertFalse(
        TerminalReport.of(SampleReports.staleRead(), Paint.NONE, 100, true).contains("\u001b"));
    assertTrue(
        TerminalReport.of(SampleReports.staleRead(), Paint.ANSI, 100, true)
            .startsWith("\u001b[1;31mNOT LINEARIZABLE\u001b[0m · register"));
  }

  @Test
  void lets_no_history_steer_the_terminal() {
    String attack = "\u001b[2J\u0007\r\nroot#";
    History history =
        new History(List.of(new Op(0, 0, 0, Op.Type.INVOKE, attack, attack, attack, Map.of())));

    String text =
        TerminalReport.of(
            SampleReports.report(history, Verdict.unknown("x", attack), List.of()),
            Paint.NONE,
            100,
            true);

    assertFalse(text.contains("\u001b") || text.contains("\u0007") || text.contains("\r"), text);
    assertFalse(text.lines().anyMatch(line -> line.startsWith("root#")), text);
  }

  @Test
  void shows_what_controls_a_terminal_as_codes() {
    assertEquals("a\\u202egpj.b\\u009b2J c é", Paint.harmless("a\u202egpj.b\u009b2J\nc é"));
  }

  @Test
  void leaves_a_counterexample_that_is_refused_again() throws Exception {
    RunReport run = SampleReports.staleRead();

    String lines = RunReportWriter.jsonLines(run.contradiction().orElseThrow(), run.spans());

    History again =
        HistoryReader.readMinosHistory(
                new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)), "core")
            .history();
    Verdict verdict =
        new Linearizability(new Register())
            .check(again, new Budget(Duration.ofSeconds(5), () -> 0));
    assertEquals(Validity.INVALID, verdict.validity());
  }
}
