package minos.log;

import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Writes lines to the logs of the runs in progress. Minos does not log through SLF4J: in a user's
 * project the back end and its settings belong to the user, and {@code minos.log} has to be
 * complete with any of them.
 *
 * <p>In a format, {@code {}} stands for the next argument; an exception after the last one is
 * written with its stack trace.
 */
public record MinosLog(String name) {
  public static MinosLog of(Class<?> owner) {
    return new MinosLog(owner.getName());
  }

  public void info(String format, @Nullable Object... arguments) {
    write("INFO", format, arguments);
  }

  public void warn(String format, @Nullable Object... arguments) {
    write("WARN", format, arguments);
  }

  public void error(String format, @Nullable Object... arguments) {
    write("ERROR", format, arguments);
  }

  private void write(String level, String format, @Nullable Object[] arguments) {
    FormattingTuple line = MessageFormatter.arrayFormat(format, arguments);
    RunLog.write(level, name, line.getMessage(), line.getThrowable());
  }
}
