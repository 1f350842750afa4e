package minos.invariant;

/** A server violated a property of Raft. */
public final class PropertyViolationError extends AssertionError {
  private final String property;
  private final String details;

  public PropertyViolationError(String property, String details) {
    super(property + ": " + details);
    this.property = property;
    this.details = details;
  }

  public String property() {
    return property;
  }

  public String details() {
    return details;
  }

  public static void throwUnless(boolean holds, String property, Object... details) {
    if (!holds) {
      StringBuilder text = new StringBuilder();
      for (Object part : details) {
        text.append(part).append(' ');
      }
      throw new PropertyViolationError(property, text.toString().strip());
    }
  }
}
