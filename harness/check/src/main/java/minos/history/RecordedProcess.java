package minos.history;

/**
 * The process that a recorder named. It differs from that of an op if a client went on while its
 * earlier operation was open, since a process has one operation at a time.
 */
public final class RecordedProcess {
  /** The further field of such an invocation. */
  public static final String FIELD = "recorded-process";

  private RecordedProcess() {}

  public static int of(Op invocation) {
    return invocation.extra().get(FIELD) instanceof Number recorded
        ? recorded.intValue()
        : invocation.process();
  }
}
