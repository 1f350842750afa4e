package minos.history.read.csv;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import minos.history.format.MalformedHistoryException;
import minos.history.read.text.TextInput;

/**
 * Reads CSV row by row (RFC 4180); quoted cells may contain separators, newlines and quotes.
 * Ignores spaces around cells, since people type them after commas.
 */
final class CsvRowReader {
  private final TextInput in;
  private final char separator;
  private long line = 1;
  private boolean lastRowLacksNewline;

  CsvRowReader(TextInput in, char separator) {
    this.in = in;
    this.separator = separator;
  }

  /**
   * One cell.
   *
   * @param column the position of its first character in the line, from 1
   * @param quoted whether it was quoted
   */
  record Cell(String text, long column, boolean quoted) {

    boolean isBlank() {
      return !quoted && text.isBlank();
    }
  }

  /** The line number at which the last row began, from 1. */
  long line() {
    return line;
  }

  /** Reads the next row; returns one cell for an empty line, and none at the end. */
  List<Cell> next() throws IOException, MalformedHistoryException {
    line = in.line();
    if (in.peek() == TextInput.END) {
      return List.of();
    }
    List<Cell> row = new ArrayList<>();
    do {
      row.add(readCell());
    } while (consumeSeparator());
    return List.copyOf(row);
  }

  /** Whether the file ended after the last row, without a newline. */
  boolean lastRowLacksNewline() {
    return lastRowLacksNewline;
  }

  /** Whether the last row may be truncated: the file ends within its first line. */
  boolean isTruncated() throws IOException {
    return in.peek() == TextInput.END && in.line() == line;
  }

  void skipLine() throws IOException {
    int c = in.read();
    while (c != '\n' && c != TextInput.END) {
      c = in.read();
    }
  }

  /** Skips a separator or the end of the line; returns whether it was a separator. */
  private boolean consumeSeparator() throws IOException, MalformedHistoryException {
    if (in.peek() == '\r' && in.peekSecond() == '\n') {
      in.read();
    }
    int c = in.peek();
    if (c != separator && c != '\n' && c != TextInput.END) {
      throw in.malformed("text after a closing quote, expected the end of the cell");
    }
    lastRowLacksNewline = c == TextInput.END;
    return in.read() == separator;
  }

  private Cell readCell() throws IOException, MalformedHistoryException {
    long column = in.column();
    in.beginToken();
    while (in.peek() == ' ') {
      in.read();
    }
    boolean quoted = in.peek() == '"';
    if (quoted) {
      in.read();
      readToClosingQuote();
      while (in.peek() == ' ') {
        in.read();
      }
    } else {
      for (int c = in.peek(); c != separator && c != '\n' && c != TextInput.END; c = in.peek()) {
        in.appendToToken(in.read(), /* tokenKind= */ "a cell");
      }
      in.stripTokenEnd();
    }
    return new Cell(in.token(), column, quoted);
  }

  private void readToClosingQuote() throws IOException, MalformedHistoryException {
    while (true) {
      int c = in.read();
      if (c == TextInput.END) {
        throw in.malformed("the file ends within quotes");
      }
      if (c == '"') {
        if (in.peek() != '"') {
          return;
        }
        in.read(); // Two quotes stand for one.
      }
      in.appendToToken(c, /* tokenKind= */ "a cell");
    }
  }
}
