package minos.check.hard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.history.History;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Generates short, hard histories of one register: many writes of unknown outcome, then ten writes
 * that are each read back, then a final read that may be stale.
 */
public final class CrashedWritesGenerator {
  private static final int FIRST_CRASHED_PROCESS = 100;
  private static final int WRITES = 10;
  private static final long SAME = 7;
  private static final long BASE_VALUE = 5000;

  private final List<Op> ops = new ArrayList<>();

  private CrashedWritesGenerator() {}

  /** The values of the writes, and how often they are read. */
  public enum Kind {
    /** All values are different, and none is read. */
    UNIQUE,
    /** All values are equal, and none is read. */
    SAME,
    /** All values are different, and each is read once. */
    OBSERVED,
    /** All values are equal, and read up to ten times. */
    SAME_OBSERVED
  }

  /**
   * Generates a history.
   *
   * @param isValid whether the last read returns the latest value
   */
  public static History of(int crashedWrites, Kind kind, boolean isValid) {
    return new CrashedWritesGenerator().generate(crashedWrites, kind, isValid);
  }

  private History generate(int crashedWrites, Kind kind, boolean isValid) {
    boolean same = kind == Kind.SAME || kind == Kind.SAME_OBSERVED;
    for (int i = 0; i < crashedWrites; i++) {
      addOp(FIRST_CRASHED_PROCESS + i, Op.Type.INVOKE, "write", same ? SAME : 1000L + i);
    }
    for (int i = 0; kind == Kind.OBSERVED && i < crashedWrites; i++) {
      read(0, 1000L + i);
    }
    for (int i = 0; i < WRITES; i++) {
      write(0, BASE_VALUE + i);
      read(1, BASE_VALUE + i);
      if (kind == Kind.SAME_OBSERVED && i < crashedWrites / 2) {
        read(1, SAME);
      }
    }
    write(0, 2 * BASE_VALUE);
    read(1, isValid ? 2 * BASE_VALUE : BASE_VALUE + WRITES - 1);
    for (int i = 0; i < crashedWrites; i++) {
      addOp(FIRST_CRASHED_PROCESS + i, Op.Type.INFO, "write", same ? SAME : 1000L + i);
    }
    return new History(ops);
  }

  private void write(int process, long value) {
    addOp(process, Op.Type.INVOKE, "write", value);
    addOp(process, Op.Type.OK, "write", value);
  }

  private void read(int process, long value) {
    addOp(process, Op.Type.INVOKE, "read", null);
    addOp(process, Op.Type.OK, "read", value);
  }

  private void addOp(int process, Op.Type type, String f, @Nullable Object value) {
    ops.add(new Op(ops.size(), ops.size() * 1000L, process, type, f, 0L, value, Map.of()));
  }
}
