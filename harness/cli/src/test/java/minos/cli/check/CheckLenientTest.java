package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.check.linear.SampleHistory;
import minos.history.Columns;
import minos.history.convert.HistoryConverter;
import minos.history.format.FieldNames;
import minos.history.format.HistoryFormat;
import minos.history.read.HistoryReader;
import minos.history.read.LoadedHistory;
import minos.model.Model;
import minos.model.Register;
import minos.recorded.HistoryTrustCheck;
import minos.run.TimedCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Lines that --lenient leaves out")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CheckLenientTest {
  private static final int HISTORIES = Integer.getInteger("histories", 1_000);
  private static final int SEED = Integer.getInteger("seed", 0);

  @ParameterizedTest(name = "{0}: {1}, {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        // What a write that failed left in a read is a contradiction, unless it may have happened.
        "0 :invoke :write 3;0 :fail :write [3;1 :invoke :read nil;1 :ok :read 3"
            + "|UNKNOWN|1 completion",
        // The operation is missing: it may explain the read.
        "0 :invoke :write 3 x;0 :ok :write 3;1 :invoke :read nil;1 :ok :read 3"
            + "|UNKNOWN|1 invocation, 1 completion without invocation",
        // Whatever became of the first write, nobody wrote 4.
        "0 :invoke :write 3;0 :ok :write 3 x;1 :invoke :read nil;1 :ok :read 4"
            + "|INVALID|1 completion",
        // The process goes on: its second write is not mixed up with its first.
        "0 :invoke :write 3;0 :invoke :write 4;0 :ok :write 4;1 :invoke :read nil;1 :ok :read 4"
            + "|UNKNOWN|1 missing completion",
        "0 :invoke :write 3;0 :invoke :write 4;0 :ok :write 4;1 :invoke :read nil;1 :ok :read 5"
            + "|INVALID|1 missing completion",
        // That the process goes on follows from the line that was left out.
        "0 :invoke :write 3;0 :ok :write 3 x;0 :invoke :write 4;0 :ok :write 4|UNKNOWN|1"
            + " completion",
        // The outcome is unknown with the line and without it.
        "0 :invoke :write 3;0 :info :write 3 x;1 :invoke :read nil;1 :ok :read 3|VALID|``",
        // It never happened, so that nothing is missing.
        "0 :fail :write 3;1 :invoke :read nil;1 :ok :read nil|VALID|``",
        "0 :invoke :read nil;Connection refused;0 :ok :read nil|VALID|``",
        "0 :invoke :read nil;0 :o;0 :ok :read nil|UNKNOWN|1 unreadable event",
      })
  void make_a_verdict_unknown_if_they_may_change_it(String text, Validity expected, String omitted)
      throws Exception {
    LoadedHistory loaded = load(text.replace(';', '\n'));

    assertEquals(expected, verdict(new Register(), loaded).validity(), loaded::toString);
    assertEquals(omitted, loaded.missingEvents().describe());
  }

  @ParameterizedTest
  @EnumSource(names = {"JSON_LINES", "EDN", "JEPSEN_LOG", "CSV"})
  @Tag("long")
  void never_change_valid_to_invalid_or_invalid_to_valid(HistoryFormat format) throws Exception {
    Map<Validity, Integer> seen = new EnumMap<>(Validity.class);
    // A log cannot have the objects that are values there.
    List<String> kinds =
        SampleHistory.kinds().stream()
            .filter(kind -> format != HistoryFormat.JEPSEN_LOG || !kind.startsWith("etcd"))
            // Without a key, a put of [version, value] looks like one of [key, value] there.
            .filter(
                kind -> format != HistoryFormat.JEPSEN_LOG || !kind.equals("versioned-key-value"))
            .toList();
    for (int seed = SEED; seed < SEED + HISTORIES; seed++) {
      SampleHistory sample = SampleHistory.of(kinds.get(seed % kinds.size()), seed);
      String text = damaged(sample, format, new SplittableRandom(seed));
      Validity verdict = verdict(sample.model(), load(text)).validity();
      seen.merge(verdict, 1, Integer::sum);
      if (verdict != Validity.UNKNOWN) {
        Validity truth = sample.isLinearizable() ? Validity.VALID : Validity.INVALID;
        String about = "seed " + seed + ", " + sample.model().name() + "\n" + text;
        assertEquals(truth, verdict, about);
      }
    }
    assertTrue(
        HISTORIES < 500
            || (seen.getOrDefault(Validity.VALID, 0) > 0
                && seen.getOrDefault(Validity.INVALID, 0) > 0),
        seen::toString);
  }

  /** As it would be written, with one or two lines that cannot be read, or stand twice. */
  private static String damaged(SampleHistory sample, HistoryFormat format, SplittableRandom random)
      throws Exception {
    StringWriter whole = new StringWriter();
    List<String> unused = HistoryConverter.write(Columns.of(sample.history()), format, whole);
    List<String> lines = new ArrayList<>(whole.toString().lines().toList());
    int first = 1; // by the first line the format is known
    for (int times = 1 + random.nextInt(2); times > 0 && lines.size() > first + 1; times--) {
      int at = first + random.nextInt(lines.size() - first - 1);
      String line = lines.get(at);
      switch (random.nextInt(4)) {
        case 0 -> lines.set(at, line + (format == HistoryFormat.CSV ? ",x" : " ]"));
        case 1 ->
            lines.set(
                at, line.substring(0, line.indexOf(format == HistoryFormat.CSV ? "," : ":") + 2));
        case 2 -> lines.add(at, line);
        default -> lines.add(at, "Connection refused");
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static LoadedHistory load(String text) throws Exception {
    return HistoryReader.load(
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
        "h",
        true,
        FieldNames.DEFAULT);
  }

  private static Verdict verdict(Model<?> model, LoadedHistory loaded) {
    Verdict verdict =
        new TimedCheck(Limits.DEFAULT)
            .check(loaded.columns(), Linearizability.ofRecorded(model))
            .verdict();
    return HistoryTrustCheck.checkSkippedLines(loaded.missingEvents(), verdict, false);
  }
}
