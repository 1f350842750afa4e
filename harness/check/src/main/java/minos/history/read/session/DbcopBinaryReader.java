package minos.history.read.session;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import minos.history.format.MalformedHistoryException;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import org.jspecify.annotations.Nullable;

/**
 * Reads dbcop's {@code history.bincode}: five numbers about the test, three texts (the database and
 * the time of the run), and sessions of transactions with reads and writes. All registers hold 0 at
 * first. Each list and text begins with its length; numbers have 64 bits, the lowest first.
 */
public final class DbcopBinaryReader {
  private static final int PARAMETERS = 5;
  private static final int TEXT_MAX = 1000;

  private final BinaryInput in;
  private final InvalidInputHandler problems;
  private final SessionHistoryBuilder transactions = new SessionHistoryBuilder();

  private DbcopBinaryReader(InputStream in, InvalidInputHandler problems) {
    this.in = new BinaryInput(in, ByteOrder.LITTLE_ENDIAN);
    this.problems = problems;
  }

  /** Whether a file begins with the header: numbers, then a text and two dates. */
  public static boolean isFormat(byte[] begin) {
    try {
      return hasHeader(new BinaryInput(new ByteArrayInputStream(begin), ByteOrder.LITTLE_ENDIAN));
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean hasHeader(BinaryInput in) throws IOException {
    for (int i = 0; i < PARAMETERS; i++) {
      long number = in.number();
      if (number < 0 || number > Integer.MAX_VALUE) {
        return false;
      }
    }
    return hasText(in, "(?s).*") && hasText(in, "\\d{4}-\\d\\d-.*") && hasText(in, "\\d{4}-.*");
  }

  private static boolean hasText(BinaryInput in, String pattern) throws IOException {
    long length = in.number();
    return length >= 0 && length <= TEXT_MAX && in.text((int) length).matches(pattern);
  }

  public static HistoryAssembler load(InputStream in, InvalidInputHandler problems)
      throws IOException, MalformedHistoryException {
    DbcopBinaryReader reader = new DbcopBinaryReader(in, problems);
    try {
      reader.read();
    } catch (EOFException e) {
      problems.endsEarly(
          new MalformedHistoryException(
              problems.file(),
              1,
              reader.in.offset() + 1,
              "the file ends too early; its last transaction is left out if it is truncated"),
          reader.transactions.size() > 0);
    }
    reader.transactions.readZeroAsInitial();
    return reader.transactions.columns();
  }

  private void read() throws IOException, MalformedHistoryException {
    if (!hasHeader(in)) {
      throw malformed("not a binary history of dbcop");
    }
    long sessions = length();
    for (long session = 0; session < sessions; session++) {
      long count = length();
      for (long i = 0; i < count; i++) {
        transaction(session);
      }
    }
    if (in.next() >= 0) {
      throw malformed("more follows after the last session");
    }
  }

  private void transaction(long session) throws IOException, MalformedHistoryException {
    List<List<@Nullable Object>> steps = new ArrayList<>();
    long events = length();
    for (long i = 0; i < events; i++) {
      boolean isWrite = in.truth();
      long register = in.number();
      long value = in.number();
      if (in.truth()) {
        steps.add(Arrays.asList(isWrite ? "w" : "r", register, value));
      }
    }
    transactions.add(session, steps, in.truth());
  }

  private long length() throws IOException, MalformedHistoryException {
    long length = in.number();
    if (length < 0 || length > Integer.MAX_VALUE) {
      throw malformed("a list of %,d elements".formatted(length));
    }
    return length;
  }

  private MalformedHistoryException malformed(String what) {
    return new MalformedHistoryException(
        problems.file(), 1, in.offset() + 1, what + "; the file is damaged");
  }
}
