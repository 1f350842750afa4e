package minos.fault;

import java.math.BigDecimal;
import java.util.Locale;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.cluster.CrashPoint;

/** What a fault does to one node, in enough detail to replay it. */
public sealed interface NodeChange {
  /** The string for the history and faults.json, which {@link NodeChangeParser} reads. */
  String label();

  /** Reads a {@link #label}; the result is {@link Unknown} if the family has no such change. */
  static NodeChange parse(Fault.Family family, String label) {
    return NodeChangeParser.parse(family, label);
  }

  record Clock(ClockSetting setting) implements NodeChange {
    @Override
    public String label() {
      return switch (setting) {
        case ClockSetting.Right() -> "+0 ms";
        case ClockSetting.Jump(long millis) -> String.format(Locale.ROOT, "%+d ms", millis);
        case ClockSetting.Strobe(long millis, long period) ->
            String.format(Locale.ROOT, "%+d ms and back every %d ms", millis, period);
        case ClockSetting.Rate(double factor) -> "x" + factor;
      };
    }
  }

  record SlowFsyncs(long millis) implements NodeChange {
    @Override
    public String label() {
      return "slow " + millis;
    }
  }

  /** A corruption whose file and offset are drawn from the seed once the files are known. */
  record Corruption(FileCorruption kind, long seed) implements NodeChange {
    @Override
    public String label() {
      return kind.label() + " by " + seed;
    }
  }

  record FlippedBit(String file, long offset, int bit) implements NodeChange {
    @Override
    public String label() {
      return "flip " + file + " at " + offset + " bit " + bit;
    }
  }

  record TruncatedFile(String file, long size) implements NodeChange {
    @Override
    public String label() {
      return "cut " + file + " to " + size;
    }
  }

  /** A crash at a point in the store's code. */
  record Crash(CrashPoint point) implements NodeChange {
    @Override
    public String label() {
      return point.label();
    }
  }

  /** A fault at a system call of the server. */
  record AtCall(CallPoint point) implements NodeChange {
    @Override
    public String label() {
      return point.label();
    }
  }

  /** Limits the node to this fraction of a CPU. */
  record CpuLimit(BigDecimal share) implements NodeChange {
    @Override
    public String label() {
      return "cpu " + share.toPlainString();
    }
  }

  /** Limits memory to current use plus these bytes. */
  record MemoryLimit(long bytes) implements NodeChange {
    @Override
    public String label() {
      return "memory +" + bytes + " bytes";
    }
  }

  record Upgrade(String from, String to) implements NodeChange {
    @Override
    public String label() {
      return from + " to " + to;
    }
  }

  /** Changes without parameters. */
  enum SimpleChange implements NodeChange {
    /** The disk is full. */
    FULL,
    /** The next fsync fails. */
    FAIL,
    WIPE,
    /** The disk is wiped, and the node is restarted before it is admitted as a new member. */
    WIPE_AND_RESTART,
    // The rest change the membership; TRANSFER only moves the leadership.
    REMOVE,
    REPLACE,
    DEMOTE,
    TRANSFER,
    JOIN;

    @Override
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * An unparsable change from a fault script. Injection fails, and the run records the string
   * verbatim.
   */
  record Unknown(String label, String formatHint) implements NodeChange {}

  /** The exception for an injector to throw if it cannot apply this change. */
  default IllegalArgumentException unsupportedError() {
    return new IllegalArgumentException(
        this instanceof Unknown(String text, String expected)
            ? expected + ", not '" + text + "'"
            : "this fault cannot be '" + label() + "'");
  }
}
