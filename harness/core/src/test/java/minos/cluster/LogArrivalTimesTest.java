package minos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The arrival times of a log")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LogArrivalTimesTest {
  @TempDir private Path folder = Path.of(".");

  @Test
  void tell_when_each_part_had_arrived() throws Exception {
    Path log = folder.resolve("stderr");
    try (LogArrivalTimes.Recorder recorder = new LogArrivalTimes.Recorder(log)) {
      recorder.recordSize(10, Instant.ofEpochSecond(1));
      recorder.recordSize(10, Instant.ofEpochSecond(2));
      recorder.recordSize(30, Instant.ofEpochSecond(3));
    }
    Files.writeString(LogArrivalTimes.timesFile(log), "4000", StandardOpenOption.APPEND);

    LogArrivalTimes times = LogArrivalTimes.read(log);

    assertEquals(OptionalLong.of(1_000_000), times.microsAt(10));
    assertEquals(OptionalLong.of(3_000_000), times.microsAt(11));
    assertEquals(OptionalLong.empty(), times.microsAt(31));
    assertEquals(
        OptionalLong.empty(), LogArrivalTimes.read(folder.resolve("other")).microsAt(1), "no file");
  }
}
