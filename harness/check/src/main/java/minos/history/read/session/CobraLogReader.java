package minos.history.read.session;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import minos.history.Op;
import minos.history.format.MalformedHistoryException;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import org.jspecify.annotations.Nullable;

/**
 * Reads the logs of Cobra, one for each client: records that begin with a letter, followed by
 * numbers of 64 bits, the highest first. {@code S} and {@code C} begin and commit a transaction;
 * {@code W} writes (write, key, value), and {@code R} reads (transaction and write that it read
 * from, key, value). Every write has a number of its own, which stands for its value here.
 */
public final class CobraLogReader {
  /**
   * The numbers that a read records instead of a transaction and a write if it found the initial
   * value, or nothing.
   */
  private static final List<Long> INITIAL = List.of(0xbebeebeeL, 0xdeadbeefL);

  private static final char NEXT_CLIENT = '\n';

  private final BinaryInput in;
  private final InvalidInputHandler problems;
  private final SessionHistoryBuilder transactions = new SessionHistoryBuilder();
  private long session;
  private @Nullable List<List<@Nullable Object>> open;

  private CobraLogReader(InputStream in, InvalidInputHandler problems) {
    this.in = new BinaryInput(in, ByteOrder.BIG_ENDIAN);
    this.problems = problems;
  }

  /** Whether a file begins with a whole transaction. */
  public static boolean isFormat(byte[] begin) {
    if (begin.length == 0 || begin[0] != 'S') {
      return false;
    }
    CobraLogReader reader =
        new CobraLogReader(new ByteArrayInputStream(begin), new InvalidInputHandler("", false));
    try {
      reader.read();
    } catch (EOFException e) {
      // The rest is not in the beginning.
    } catch (IOException | MalformedHistoryException e) {
      return false;
    }
    return reader.transactions.size() > 0;
  }

  /** Reads the logs of several clients, with a newline after each. */
  public static HistoryAssembler load(InputStream in, InvalidInputHandler problems)
      throws IOException, MalformedHistoryException {
    CobraLogReader reader = new CobraLogReader(in, problems);
    try {
      reader.read();
    } catch (EOFException e) {
      problems.endsEarly(
          reader.malformed("the file ends too early; its last record is left out"),
          reader.transactions.size() > 0);
    }
    reader.endSession();
    return reader.transactions.columns();
  }

  private void read() throws IOException, MalformedHistoryException {
    for (int letter = in.next(); letter >= 0; letter = in.next()) {
      switch (letter) {
        case 'S' -> {
          long unused = in.number();
          if (open != null) {
            throw malformed("a transaction begins within another");
          }
          open = new ArrayList<>();
        }
        case 'C' -> {
          long unused = in.number();
          transactions.add(session, steps(), true);
          open = null;
        }
        case 'W' -> {
          long write = in.number();
          long key = in.number();
          long unused = in.number();
          steps().add(Arrays.asList("w", key, write));
        }
        case 'R' -> {
          long transaction = in.number();
          long write = in.number();
          long key = in.number();
          long unused = in.number();
          boolean isInitial = INITIAL.contains(transaction) && INITIAL.contains(write);
          steps().add(Arrays.asList("r", key, isInitial ? null : (Object) write));
        }
        case NEXT_CLIENT -> endSession();
        default -> throw malformed("unknown record " + letter);
      }
    }
  }

  /** Ends the session of a client; if a transaction has no commit, its outcome is unknown. */
  private void endSession() {
    if (open != null) {
      transactions.add(session, open, Op.Type.INFO);
      open = null;
    }
    session++;
  }

  private List<List<@Nullable Object>> steps() throws MalformedHistoryException {
    if (open == null) {
      throw malformed("a record outside of a transaction");
    }
    return open;
  }

  private MalformedHistoryException malformed(String what) {
    return new MalformedHistoryException(problems.file(), 1, in.offset() + 1, what);
  }
}
