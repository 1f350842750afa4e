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
 * Reads the per-client logs of Cobra, a serializability checker. A record is a letter followed by
 * big-endian 64-bit numbers. {@code S} starts a transaction and {@code C} commits it. {@code W} is
 * a write (write id, key, value). {@code R} is a read (source transaction id, source write id, key,
 * value). This reader uses the unique write id as the written value.
 */
public final class CobraLogReader {
  /** Sentinel transaction and write ids for a read of an initial or missing value. */
  private static final List<Long> INITIAL_VALUE_IDS = List.of(0xbebeebeeL, 0xdeadbeefL);

  private static final char LOG_SEPARATOR = '\n';

  private final BinaryInput in;
  private final InvalidInputHandler problems;
  private final SessionHistoryBuilder transactions = new SessionHistoryBuilder();
  private long session;
  private @Nullable List<List<@Nullable Object>> openTransaction;

  private CobraLogReader(InputStream in, InvalidInputHandler problems) {
    this.in = new BinaryInput(in, ByteOrder.BIG_ENDIAN);
    this.problems = problems;
  }

  /** Whether a file begins with a whole transaction. */
  public static boolean matchesFormat(byte[] firstBytes) {
    if (firstBytes.length == 0 || firstBytes[0] != 'S') {
      return false;
    }
    CobraLogReader reader =
        new CobraLogReader(
            new ByteArrayInputStream(firstBytes),
            new InvalidInputHandler(/* file= */ "", /* lenient= */ false));
    try {
      reader.read();
    } catch (EOFException e) {
      // Expected: only the first bytes of the file are given.
    } catch (IOException | MalformedHistoryException e) {
      return false;
    }
    return reader.transactions.size() > 0;
  }

  /** Reads the concatenated logs of several clients; a newline ends each log. */
  public static HistoryAssembler load(InputStream in, InvalidInputHandler problems)
      throws IOException, MalformedHistoryException {
    CobraLogReader reader = new CobraLogReader(in, problems);
    try {
      reader.read();
    } catch (EOFException e) {
      problems.reportUnexpectedEof(
          reader.malformed("the file ends too early; its last record is left out"),
          reader.transactions.size() > 0);
    }
    reader.endSession();
    return reader.transactions.build();
  }

  private void read() throws IOException, MalformedHistoryException {
    for (int letter = in.readByte(); letter >= 0; letter = in.readByte()) {
      switch (letter) {
        case 'S' -> {
          long unusedTransactionId = in.readLong();
          if (openTransaction != null) {
            throw malformed("a transaction begins within another");
          }
          openTransaction = new ArrayList<>();
        }
        case 'C' -> {
          long unusedTransactionId = in.readLong();
          transactions.add(session, currentSteps(), /* isCommitted= */ true);
          openTransaction = null;
        }
        case 'W' -> {
          long writeId = in.readLong();
          long key = in.readLong();
          long unusedValue = in.readLong();
          currentSteps().add(Arrays.asList("w", key, writeId));
        }
        case 'R' -> {
          long sourceTransactionId = in.readLong();
          long writeId = in.readLong();
          long key = in.readLong();
          long unusedValue = in.readLong();
          boolean isInitial =
              INITIAL_VALUE_IDS.contains(sourceTransactionId)
                  && INITIAL_VALUE_IDS.contains(writeId);
          currentSteps().add(Arrays.asList("r", key, isInitial ? null : (Object) writeId));
        }
        case LOG_SEPARATOR -> endSession();
        default -> throw malformed("unknown record " + letter);
      }
    }
  }

  /** Ends the session of a client; if a transaction has no commit, its outcome is unknown. */
  private void endSession() {
    if (openTransaction != null) {
      transactions.add(session, openTransaction, Op.Type.INFO);
      openTransaction = null;
    }
    session++;
  }

  private List<List<@Nullable Object>> currentSteps() throws MalformedHistoryException {
    if (openTransaction == null) {
      throw malformed("a record outside of a transaction");
    }
    return openTransaction;
  }

  private MalformedHistoryException malformed(String problem) {
    return in.malformed(problems.file(), problem);
  }
}
