package minos.history;

/**
 * The process number as it was recorded. An op has a different number if its client continued while
 * an earlier operation was open, since a process has one operation at a time.
 */
public final class RecordedProcess {
  /** The extra field in which such an invocation keeps the recorded number. */
  public static final String FIELD = "recorded-process";

  private RecordedProcess() {}

  public static int of(Op invocation) {
    return invocation.extra().get(FIELD) instanceof Number recorded
        ? recorded.intValue()
        : invocation.process();
  }
}
