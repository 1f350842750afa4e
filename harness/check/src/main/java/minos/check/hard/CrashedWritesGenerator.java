package minos.check.hard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.history.History;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Generates short, hard histories of one register: many crashed writes (of unknown outcome), then
 * ten writes that are each read back, then a final read that may be stale.
 */
public final class CrashedWritesGenerator {
  private static final int FIRST_CRASHED_PROCESS = 100;
  private static final int OK_WRITES = 10;
  private static final long SHARED_VALUE = 7;
  private static final long FIRST_UNIQUE_VALUE = 1000;
  private static final long FIRST_OK_VALUE = 5000;
  private static final long FINAL_VALUE = 2 * FIRST_OK_VALUE;

  private final List<Op> ops = new ArrayList<>();

  private CrashedWritesGenerator() {}

  /** The values of the crashed writes, and how often they are read. */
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
    for (int i = 0; i < crashedWrites; i++) {
      addOp(FIRST_CRASHED_PROCESS + i, Op.Type.INVOKE, "write", crashedValue(kind, i));
    }
    if (kind == Kind.OBSERVED) {
      for (int i = 0; i < crashedWrites; i++) {
        read(/* process= */ 0, crashedValue(kind, i));
      }
    }
    for (int i = 0; i < OK_WRITES; i++) {
      write(/* process= */ 0, FIRST_OK_VALUE + i);
      read(/* process= */ 1, FIRST_OK_VALUE + i);
      if (kind == Kind.SAME_OBSERVED && i < crashedWrites / 2) {
        read(/* process= */ 1, SHARED_VALUE);
      }
    }
    write(/* process= */ 0, FINAL_VALUE);
    long staleValue = FIRST_OK_VALUE + OK_WRITES - 1;
    read(/* process= */ 1, isValid ? FINAL_VALUE : staleValue);
    for (int i = 0; i < crashedWrites; i++) {
      addOp(FIRST_CRASHED_PROCESS + i, Op.Type.INFO, "write", crashedValue(kind, i));
    }
    return new History(ops);
  }

  private static long crashedValue(Kind kind, int index) {
    return kind == Kind.SAME || kind == Kind.SAME_OBSERVED
        ? SHARED_VALUE
        : FIRST_UNIQUE_VALUE + index;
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
    long timeNanos = ops.size() * 1000L;
    ops.add(
        new Op(
            ops.size(), timeNanos, process, type, f, /* key= */ 0L, value, /* extra= */ Map.of()));
  }
}
