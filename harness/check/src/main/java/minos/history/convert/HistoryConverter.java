package minos.history.convert;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.format.HistoryFormat;
import minos.history.read.HistoryPieces;
import minos.history.write.JsonLines;

/** Writes histories in any format, and returns notes about what the format cannot express. */
public final class HistoryConverter {
  private static final int PIECE_BYTES = 1 << 19;

  private HistoryConverter() {}

  /** A conversion that is ready to be written. */
  public interface Conversion {
    /**
     * Writes all ops without flushing.
     *
     * @return a note for each conversion of values, and each kind of information that was lost
     */
    List<String> writeTo(Writer out) throws IOException, NotRepresentableException;
  }

  /**
   * Prepares a conversion whose memory does not grow with the file; empty if the file or the format
   * needs the whole history. Reads the file a first time, since the first line that is written
   * depends on all the others.
   */
  public static Optional<Conversion> inPieces(Path file, HistoryFormat format) throws IOException {
    return inPieces(file, format, PIECE_BYTES);
  }

  static Optional<Conversion> inPieces(Path file, HistoryFormat format, int pieceBytes)
      throws IOException {
    // Porcupine's kv leaves out an invocation if its completion is a failure.
    if (format == HistoryFormat.KV || Files.size(file) <= pieceBytes) {
      return Optional.empty();
    }
    Set<EdnKeyStyle> keyStyles = EnumSet.noneOf(EdnKeyStyle.class);
    SortedSet<String> fields = new TreeSet<>();
    return HistoryPieces.<RuntimeException>read(
            file,
            pieceBytes,
            (piece, firstIndex) -> {
              keyStyles.add(EdnKeyStyle.of(piece));
              fields.addAll(piece.furtherFieldNames());
              return keyStyles.size() == 1;
            })
        .map(notes ->
            new InPieces(file, pieceBytes, format, keyStyles.iterator().next(), fields, notes));
  }

  /** The second reading of a file, with what the first one has found. */
  private record InPieces(
      Path file,
      int pieceBytes,
      HistoryFormat format,
      EdnKeyStyle keyStyle,
      SortedSet<String> fields,
      List<String> notes)
      implements Conversion {
    @Override
    public List<String> writeTo(Writer out) throws IOException, NotRepresentableException {
      ConversionLosses losses = new ConversionLosses();
      OpWriter writer = writer(format, keyStyle, fields, losses);
      out.write(writer.header());
      HistoryPieces.Taker<NotRepresentableException> writing =
          (piece, firstIndex) -> {
            writeLines(piece, op -> op.index() < firstIndex ? "" : writer.line(op), out);
            return EdnKeyStyle.of(piece) == keyStyle
                && fields.containsAll(piece.furtherFieldNames());
          };
      if (!HistoryPieces.read(file, pieceBytes, writing).equals(Optional.of(notes))) {
        throw new IOException(file + " has changed while it was read");
      }
      Stream<String> conversions = notes.stream().map(note -> file + ": " + note);
      return Stream.concat(conversions, losses.notes(format.title()).stream()).toList();
    }
  }

  /**
   * Writes all ops without flushing.
   *
   * @return a note for each kind of information that was lost
   * @throws NotRepresentableException if a loss affects the verdict
   */
  public static List<String> write(Columns columns, HistoryFormat format, Writer out)
      throws IOException, NotRepresentableException {
    ConversionLosses losses = new ConversionLosses();
    OpWriter writer =
        format == HistoryFormat.KV
            ? new PorcupineKvWriter(columns, losses)
            : writer(format, EdnKeyStyle.of(columns), columns.furtherFieldNames(), losses);
    write(columns, writer, out);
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
    writeLines(columns, writer, out);
    out.write(writer.footer());
  }

  private static void writeLines(Columns columns, OpWriter writer, Writer out)
      throws IOException, NotRepresentableException {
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
  }

  private static OpWriter writer(
      HistoryFormat format,
      EdnKeyStyle keyStyle,
      SortedSet<String> fields,
      ConversionLosses losses) {
    return switch (format) {
      case JSON_LINES -> new JsonLines()::lineWithNewline;
      case EDN -> new EdnWriter(keyStyle, EdnNameStyle.STRINGS, losses);
      case JEPSEN_LOG -> new JepsenLogWriter(keyStyle, losses);
      case KV -> throw new IllegalArgumentException("kv needs the whole history");
      case CSV -> new CsvWriter(fields);
    };
  }
}
