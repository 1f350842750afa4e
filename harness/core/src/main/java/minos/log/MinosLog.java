package minos.log;

import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Writes to the logs of active runs. Bypasses SLF4J, so that {@code minos.log} is complete
 * whichever backend the user configures.
 *
 * <p>In a format, {@code {}} is replaced by the next argument; a trailing exception is logged with
 * its stack trace.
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
