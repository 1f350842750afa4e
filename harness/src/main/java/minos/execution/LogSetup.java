package minos.execution;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.List;

/**
 * Configures logback to log nothing to the terminal, where commands print their output. Logback
 * finds this class itself. {@link RunLog} adds a run's {@code minos.log}. In a user's tests, their
 * logback configuration takes precedence.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {

  private static final List<String> OF_USERS =
      List.of(ClassicConstants.TEST_AUTOCONFIG_FILE, ClassicConstants.AUTOCONFIG_FILE);

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    boolean configured =
        System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null
            || OF_USERS.stream().anyMatch(file -> LogSetup.class.getResource("/" + file) != null);
    if (configured) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }
}
