package minos.app.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import minos.app.bench.CommandBenchmark.Row;
import minos.app.bench.CommandBenchmark.Use;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The benchmark of commands")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CommandBenchmarkTest {
  @Test
  void puts_commands_that_fail_first_then_those_furthest_from_their_goal(@TempDir Path folder)
      throws IOException {
    Use fast = new Use(10, 0, "-d $D/data");
    Use slow = new Use(1, 1, "$PORT = 6");
    Use failing = new Use(100, 0, "$PORT = 6");
    AtomicLong nanos = new AtomicLong();

    List<Row> rows =
        new CommandBenchmark("test", () -> nanos.addAndGet(2_000_000_000L))
            .measure(List.of(fast, slow, failing), folder, /* freePort= */ 7);

    assertEquals(List.of(failing, slow, fast), rows.stream().map(Row::use).toList());
    assertEquals(List.of(true, false, false), rows.stream().map(Row::hasFailed).toList());
    assertEquals(2, rows.get(1).gap());
  }
}
