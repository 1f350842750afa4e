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
 * Reads the {@code history.bincode} of dbcop, a checker of transaction isolation. The header has
 * five test parameters and three strings (the database and two dates). Sessions of read-write
 * transactions follow. All registers start at 0. Lists and strings are length-prefixed; numbers are
 * 64-bit little-endian.
 */
public final class DbcopBinaryReader {
  private static final int HEADER_NUMBER_COUNT = 5;
  private static final int STRING_BYTES_MAX = 1000;

  private final BinaryInput in;
  private final InvalidInputHandler problems;
  private final SessionHistoryBuilder transactions = new SessionHistoryBuilder();

  private DbcopBinaryReader(InputStream in, InvalidInputHandler problems) {
    this.in = new BinaryInput(in, ByteOrder.LITTLE_ENDIAN);
    this.problems = problems;
  }

  /** Whether a file begins with the header: numbers, then a string and two dates. */
  public static boolean matchesFormat(byte[] firstBytes) {
    try {
      return tryReadHeader(
          new BinaryInput(new ByteArrayInputStream(firstBytes), ByteOrder.LITTLE_ENDIAN));
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean tryReadHeader(BinaryInput in) throws IOException {
    for (int i = 0; i < HEADER_NUMBER_COUNT; i++) {
      long number = in.readLong();
      if (number < 0 || number > Integer.MAX_VALUE) {
        return false;
      }
    }
    return tryReadString(in, "(?s).*") // the database's name
        && tryReadString(in, "\\d{4}-\\d\\d-.*") // the first date
        && tryReadString(in, "\\d{4}-.*"); // the second date
  }

  private static boolean tryReadString(BinaryInput in, String pattern) throws IOException {
    long length = in.readLong();
    return length >= 0
        && length <= STRING_BYTES_MAX
        && in.readString((int) length).matches(pattern);
  }

  public static HistoryAssembler load(InputStream in, InvalidInputHandler problems)
      throws IOException, MalformedHistoryException {
    DbcopBinaryReader reader = new DbcopBinaryReader(in, problems);
    try {
      reader.read();
    } catch (EOFException e) {
      problems.reportUnexpectedEof(
          reader.in.malformed(
              problems.file(),
              "the file ends too early; its last transaction is left out if it is truncated"),
          /* hasEvents= */ reader.transactions.size() > 0);
    }
    reader.transactions.treatZeroAsInitial();
    return reader.transactions.build();
  }

  private void read() throws IOException, MalformedHistoryException {
    if (!tryReadHeader(in)) {
      throw malformed("not a binary history of dbcop");
    }
    long sessionCount = readLength();
    for (long session = 0; session < sessionCount; session++) {
      long transactionCount = readLength();
      for (long i = 0; i < transactionCount; i++) {
        readTransaction(session);
      }
    }
    if (in.readByte() >= 0) {
      throw malformed("trailing data after the last session");
    }
  }

  private void readTransaction(long session) throws IOException, MalformedHistoryException {
    List<List<@Nullable Object>> steps = new ArrayList<>();
    long stepCount = readLength();
    for (long i = 0; i < stepCount; i++) {
      boolean isWrite = in.readBoolean();
      long register = in.readLong();
      long value = in.readLong();
      boolean succeeded = in.readBoolean();
      if (succeeded) {
        steps.add(Arrays.asList(isWrite ? "w" : "r", register, value));
      }
    }
    boolean isCommitted = in.readBoolean();
    transactions.add(session, steps, isCommitted);
  }

  private long readLength() throws IOException, MalformedHistoryException {
    long length = in.readLong();
    if (length < 0 || length > Integer.MAX_VALUE) {
      throw malformed("a list of %,d elements".formatted(length));
    }
    return length;
  }

  private MalformedHistoryException malformed(String problem) {
    return in.malformed(problems.file(), problem + "; the file is damaged");
  }
}
