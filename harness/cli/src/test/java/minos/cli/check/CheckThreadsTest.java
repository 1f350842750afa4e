package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.cli.TestCommandLine;
import minos.history.Op;
import minos.history.write.JsonLines;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("minos check on any number of threads")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class CheckThreadsTest {
  private static final int OPERATIONS = 2_000;
  private static final int KEYS = 7;

  @TempDir private Path folder = Path.of(".");

  /** Each kind of object; unique and reused values; crashes; valid, and with a lie. */
  static Stream<HistoryShape> shapes() {
    HistoryShape register =
        HistoryShape.of(HistoryShape.Kind.REGISTER, OPERATIONS, 20).withKeyCount(KEYS);
    HistoryShape queue =
        HistoryShape.of(HistoryShape.Kind.QUEUE, OPERATIONS, 20).withKeyCount(KEYS);
    HistoryShape set = HistoryShape.of(HistoryShape.Kind.SET, OPERATIONS, 20).withKeyCount(KEYS);
    HistoryShape growing =
        HistoryShape.of(HistoryShape.Kind.GROWING_SET, OPERATIONS, 20).withKeyCount(KEYS);
    return Stream.of(
        register.withCrashRate(0.01),
        register.withFalsifiedResult(),
        register.withCrashRate(0.01).withFalsifiedResult(),
        register.withDistinctValues(5).withCrashRate(0.01),
        register.withDistinctValues(5).withFalsifiedResult(),
        register.withDistinctValues(5).withCrashRate(0.01).withFalsifiedResult(),
        queue.withCrashRate(0.01),
        queue.withFalsifiedResult(),
        set.withCrashRate(0.01),
        set.withCrashRate(0.01).withFalsifiedResult(),
        growing.withCrashRate(0.01),
        growing.withFalsifiedResult());
  }

  @ParameterizedTest
  @MethodSource("shapes")
  void says_the_same_byte_for_byte(HistoryShape shape) throws IOException {
    Path file = folder.resolve("hard.jsonl");
    write(shape, file);
    List<String> once = said(file, shape, 1);
    assertTrue(once.get(0).contains(shape.isFalsified() ? "NOT LINEARIZABLE" : ": LINEARIZABLE"));

    for (int threads : new int[] {2, 4, 8}) {
      assertEquals(once, said(file, shape, threads), threads + " threads");
    }
  }

  /** For people with the explanation, for programs, and the order that explains it. */
  private List<String> said(Path file, HistoryShape shape, int threads) throws IOException {
    Path witness = folder.resolve("order.jsonl");
    List<String> always =
        List.of(
            "check", "--threads", "" + threads, "--model", shape.kind().model().name(), file + "");
    List<String> said = new ArrayList<>();
    for (List<String> more :
        List.of(List.of("--explain"), List.of("--json", "--witness", witness.toString()))) {
      List<String> arguments = Stream.concat(always.stream(), more.stream()).toList();
      TestCommandLine.Result result =
          TestCommandLine.withoutDocker().run(arguments.toArray(new String[0]));
      assertEquals(shape.isFalsified() ? 1 : 0, result.code(), result.err());
      said.add(withoutTimes(result.out()));
    }
    said.add(Files.readString(witness));
    return said;
  }

  private static String withoutTimes(String said) {
    return said.replaceAll("checked in .*", "").replaceAll("\"[a-zA-Z]*[mM]illis\":[0-9]+", "");
  }

  private static void write(HistoryShape shape, Path file) throws IOException {
    List<Op> ops = new ArrayList<>();
    HardHistoryGenerator.streamTo(shape, ops::add);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      JsonLines.write(ops, out);
    }
  }
}
