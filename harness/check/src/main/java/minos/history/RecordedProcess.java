package minos.history;

/**
 * An op's original process number. A process may have only one open operation, so a client with
 * overlapping operations is renumbered.
 */
public final class RecordedProcess {
  /** The extra field that holds a renumbered invocation's original process. */
  public static final String FIELD = "recorded-process";

  private RecordedProcess() {}

  public static int of(Op invocation) {
    return invocation.extra().get(FIELD) instanceof Number recorded
        ? recorded.intValue()
        : invocation.process();
  }
}
