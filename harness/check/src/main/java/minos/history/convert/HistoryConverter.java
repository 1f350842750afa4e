package minos.history.convert;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import minos.history.Columns;
import minos.history.format.HistoryFormat;
import minos.history.write.JsonLines;

/** Writes histories in any format, and returns notes about what the format cannot express. */
public final class HistoryConverter {
  private HistoryConverter() {}

  /**
   * Writes all ops without flushing.
   *
   * @return a note for each kind of information that was lost
   * @throws NotRepresentableException if a loss affects the verdict
   */
  public static List<String> write(Columns columns, HistoryFormat format, Writer out)
      throws IOException, NotRepresentableException {
    ConversionLosses losses = new ConversionLosses();
    write(columns, writer(columns, format, losses), out);
    return losses.notes(format.title());
  }

  /**
   * Writes transactions for Elle, without flushing.
   *
   * @return a note for each kind of information that was lost
   * @throws NotRepresentableException if an op is not a transaction
   */
  public static List<String> writeForElle(Columns columns, Writer out)
      throws IOException, NotRepresentableException {
    ConversionLosses losses = new ConversionLosses();
    write(columns, new ElleWriter(losses), out);
    return losses.notes("a history for Elle");
  }

  static void write(Columns columns, OpWriter writer, Writer out)
      throws IOException, NotRepresentableException {
    out.write(writer.header());
    try {
      columns.<NotRepresentableException>forEachOp(op -> {
        try {
          out.write(writer.line(op));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    out.write(writer.footer());
  }

  private static OpWriter writer(Columns columns, HistoryFormat format, ConversionLosses losses) {
    return switch (format) {
      case JSON_LINES -> new JsonLines()::lineWithNewline;
      case EDN -> new EdnWriter(EdnKeyStyle.of(columns), EdnNameStyle.STRINGS, losses);
      case JEPSEN_LOG -> new JepsenLogWriter(EdnKeyStyle.of(columns), losses);
      case KV -> new PorcupineKvWriter(columns, losses);
      case CSV -> new CsvWriter(columns);
    };
  }
}
