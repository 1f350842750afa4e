package minos.app.shell.verb;

import java.util.List;

/** The result of one line that the user typed. */
public sealed interface VerbResult {
  /**
   * The command succeeded.
   *
   * @param answer short text; may be empty
   * @param table lines to print before the answer
   */
  record Ok(String answer, List<String> table) implements VerbResult {}

  /** The command had no effect, or is invalid. */
  record Failed(String why) implements VerbResult {}

  /** The outcome is unknown: the command may still take effect. */
  record Unknown(String why) implements VerbResult {}

  /** The user quits. */
  record Quit() implements VerbResult {}

  static VerbResult ok(String answer) {
    return new Ok(answer, /* table= */ List.of());
  }
}
