package minos.history.read;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.history.Columns;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.csv.CsvHeader;
import minos.history.read.event.Ambiguity;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import minos.history.read.text.InputLimits;

/**
 * Gives a long file to the readers a few thousand lines at a time, so that it need not fit in
 * memory. That works only as long as each piece means the same without the others. At a malformed
 * line, an ambiguity or a guess, the caller has to read the whole file with {@link HistoryReader}.
 */
public final class HistoryPieces {
  private HistoryPieces() {}

  /** Receives the pieces in order. */
  public interface Taker<E extends Exception> {
    /**
     * Takes a piece, and returns whether to go on.
     *
     * @param firstIndex ops with a smaller index repeat open invocations of earlier pieces
     */
    boolean take(Columns piece, long firstIndex) throws IOException, E;
  }

  /**
   * Reads a file with standard names.
   *
   * @return a note for each conversion of values; empty if the file has to be read as a whole
   */
  public static <E extends Exception> Optional<List<String>> read(
      Path file, int pieceBytes, Taker<E> taker) throws IOException, E {
    try (InputStream in = Files.newInputStream(file)) {
      return read(HistoryReader.decompressToUtf8(in), pieceBytes, taker);
    } catch (MalformedHistoryException e) {
      return Optional.empty();
    }
  }

  private static <E extends Exception> Optional<List<String>> read(
      BufferedInputStream in, int pieceBytes, Taker<E> taker)
      throws IOException, MalformedHistoryException, E {
    byte[] head = HistoryReader.peek(in, pieceBytes);
    ByteArrayOutputStream header = new ByteArrayOutputStream();
    int headerLines =
        CsvHeader.find(head, FieldNames.DEFAULT).map(it -> it.rowsAbove() + 1).orElse(0);
    for (int line = 0; line < headerLines; line++) {
      copyLine(in, header);
    }
    HistoryAssembler assembler = new HistoryAssembler();
    Optional<List<String>> commonNotes = Optional.empty();
    while (HistoryReader.peek(in, 1).length > 0) {
      InvalidInputHandler problems = new InvalidInputHandler("", /* lenient= */ false);
      List<String> notes = new ArrayList<>();
      long firstIndex = assembler.builder().nextIndex();
      HistoryAssembler piece =
          HistoryReader.parse(
              nextLines(in, header, pieceBytes), assembler, problems, FieldNames.DEFAULT, notes);
      // Other formats ignore the assembler. A reader's notes count something in the whole file.
      if (!piece.equals(assembler) || !notes.isEmpty()) {
        return Optional.empty();
      }
      assembler = new HistoryAssembler(piece);
      Optional<Columns> columns = HistoryPostProcessor.processPiece(piece, problems, notes);
      boolean isPlain =
          problems.warnings().isEmpty()
              && problems.ambiguities().stream().allMatch(Ambiguity::isAboutUnit)
              && commonNotes.orElse(notes).equals(notes);
      if (!isPlain || columns.isEmpty() || !taker.take(columns.get(), firstIndex)) {
        return Optional.empty();
      }
      commonNotes = Optional.of(notes);
    }
    return commonNotes;
  }

  /** A short rest belongs to the last piece, since a few lines say little about their meaning. */
  private static BufferedInputStream nextLines(
      BufferedInputStream in, ByteArrayOutputStream header, int bytes) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream(2 * bytes);
    header.writeTo(text);
    text.write(in.readNBytes(bytes));
    copyLine(in, text);
    if (HistoryReader.peek(in, bytes).length < bytes) {
      in.transferTo(text);
    }
    return new BufferedInputStream(new ByteArrayInputStream(text.toByteArray()));
  }

  /** Copies up to and with the next newline. The readers refuse a line that is cut off here. */
  private static void copyLine(InputStream in, ByteArrayOutputStream out) throws IOException {
    int next = 0;
    for (int size = 0; next != '\n' && size <= InputLimits.BYTES_MAX; size++) {
      next = in.read();
      if (next < 0) {
        return;
      }
      out.write(next);
    }
  }
}
