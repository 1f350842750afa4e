package minos.results.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.history.History;
import minos.history.Op;
import minos.results.RunFolder;
import minos.results.SampleRun;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The elections of a node whose clock was wrong from 7.2 to 7.8 s")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ShortClockFaultTest {
  private static final long MILLI = 1_000_000;
  private static final Map<String, Object> PROOF = Map.of("evidence", List.of("seen"));

  @TempDir private Path folder = Path.of(".");
  private final List<Op> ops = new ArrayList<>();

  /** A reading that ends in "v" is that of a vote, which is not selected. */
  @ParameterizedTest
  @CsvSource({
    "+128000 ms, 135500 9000, 7500 9000",
    "+4000 ms and back every 50 ms, 11300 7400 11500 9000, 7300 7400 7500 9000",
    "-6000 ms, 500 7000v 1500 9000, 500 7500 9000",
    "+500 ms, 7100 8000 8400, 7100 7500 8400",
    "x1.1, 7500 9000, 7500 9000"
  })
  void have_their_true_times_without_a_measurement(String setting, String readings, String millis)
      throws Exception {
    add(7200, "set-clock", "jump-one", Map.of());
    add(7200, "set-clock", Map.of("n1", setting), PROOF);
    add(7800, "reset-clock", null, Map.of());
    add(7800, "reset-clock", null, PROOF);
    Files.write(
        Files.createDirectories(folder.resolve("nodes/n1")).resolve("events.jsonl"),
        Stream.of(readings.split(" ")).map(ShortClockFaultTest::event).toList());

    List<String> times =
        LeadershipReader.read(new RunFolder(folder), SampleRun.INFO, new History(ops)).stream()
            .map(it -> String.valueOf(it.nanos() / MILLI))
            .toList();

    assertEquals(millis, String.join(" ", times));
  }

  private static String event(String reading) {
    return "{\"time\":%s,\"event\":\"%s\"}"
        .formatted(reading.replace("v", ""), reading.endsWith("v") ? "voted" : "election-won");
  }

  private void add(long millis, String f, @Nullable Object value, Map<String, Object> extra) {
    ops.add(new Op(ops.size(), millis * MILLI, Op.NEMESIS, Op.Type.INFO, f, null, value, extra));
  }
}
