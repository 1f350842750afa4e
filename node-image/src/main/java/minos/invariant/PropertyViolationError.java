package minos.invariant;

/** A server violated a property of Raft. */
public final class PropertyViolationError extends AssertionError {
  private final String property;
  private final String what;

  public PropertyViolationError(String property, String what) {
    super(property + ": " + what);
    this.property = property;
    this.what = what;
  }

  public String property() {
    return property;
  }

  public String what() {
    return what;
  }

  public static void unless(boolean holds, String property, Object... what) {
    if (!holds) {
      StringBuilder text = new StringBuilder();
      for (Object part : what) {
        text.append(part).append(' ');
      }
      throw new PropertyViolationError(property, text.toString().strip());
    }
  }
}
