package minos.cli.bench;

import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.hard.HistoryShape.Kind;
import minos.cli.Console;
import minos.history.Columns;
import minos.history.ColumnsBuilder;
import minos.history.Op;
import minos.history.convert.HistoryConverter;
import minos.history.convert.NotRepresentableException;
import minos.history.format.HistoryFormat;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.time.RealTime;

/** Measures how long Minos takes to read a history in each format, and how much memory it needs. */
record HistoryParsingBenchmark(Console console, RealTime clock) {
  private static final int ROUNDS = 3;
  private static final double NANOS_PER_MILLI = 1e6;

  /**
   * @param events the number of invocations and completions
   */
  void measure(int events) throws IOException {
    HistoryShape shape = HistoryShape.of(Kind.REGISTER, events / 2, 20);
    for (HistoryFormat format : HistoryFormat.values()) {
      Path file = Files.createTempFile("minos-bench-", "." + format.label());
      try {
        write(
            format == HistoryFormat.KV ? inTexts(shape) : HardHistoryGenerator.of(shape),
            format,
            file);
        for (int round = 0; round < ROUNDS; round++) {
          read(format, file);
        }
      } catch (NotRepresentableException e) {
        throw new IllegalStateException(e);
      } finally {
        Files.deleteIfExists(file);
      }
    }
  }

  /** The history in terms of porcupine's format: gets and puts of texts, all completed. */
  private static Columns inTexts(HistoryShape shape) {
    ColumnsBuilder columns = new ColumnsBuilder();
    HardHistoryGenerator.record(
        shape,
        op -> {
          Object last = op.value() instanceof List<?> pair ? pair.getLast() : op.value();
          var unused =
              columns.add(
                  new Op(
                      op.index(),
                      op.time(),
                      op.process(),
                      op.type() == Op.Type.INVOKE ? Op.Type.INVOKE : Op.Type.OK,
                      op.f().equals("read") ? "get" : "put",
                      String.valueOf(op.key()),
                      last == null ? null : last.toString(),
                      Map.of()));
        });
    return columns.columns();
  }

  private static void write(Columns history, HistoryFormat format, Path file)
      throws IOException, NotRepresentableException {
    try (Writer text = Files.newBufferedWriter(file)) {
      var unused = HistoryConverter.write(history, format, text);
    }
  }

  private void read(HistoryFormat format, Path file) throws IOException {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      pool.resetPeakUsage();
    }
    long begin = clock.nanos();
    try {
      Columns columns = HistoryReader.load(file).columns();
      console.say(
          String.format(
              Locale.ROOT,
              "reading %,d events from %s: %.0f ms, heap up to %,d MB",
              columns.events(),
              format.title(),
              (clock.nanos() - begin) / NANOS_PER_MILLI,
              peakBytes() >> 20));
    } catch (MalformedHistoryException e) {
      throw new IllegalStateException(e);
    }
  }

  private static long peakBytes() {
    long bytes = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      bytes += pool.getType() == MemoryType.HEAP ? pool.getPeakUsage().getUsed() : 0;
    }
    return bytes;
  }
}
