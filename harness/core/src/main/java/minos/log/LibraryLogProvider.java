package minos.log;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Redirects libraries' SLF4J output from the terminal to the run's log. It is not registered as a
 * service, so a user's project keeps its own backend. Only the {@code minos} command selects it.
 */
public final class LibraryLogProvider implements SLF4JServiceProvider {
  /**
   * Prefixes of the loggers to silence. Errors of these libraries reach the user as exceptions, and
   * the rest of their logging is noise.
   */
  private static final List<String> SILENCED =
      List.of("org.testcontainers", "com.github.dockerjava", "tc.");

  private final IMarkerFactory markers = new BasicMarkerFactory();

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name ->
        SILENCED.stream().anyMatch(name::startsWith)
            ? NOPLogger.NOP_LOGGER
            : new LibraryLogger(name);
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return markers;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return new NOPMDCAdapter();
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0.99"; // SLF4J's convention for any 2.0.x
  }

  @Override
  public void initialize() {}

  private static final class LibraryLogger extends LegacyAbstractLogger {
    LibraryLogger(String name) {
      this.name = name;
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return false;
    }

    @Override
    public boolean isInfoEnabled() {
      return RunLog.isAnyOpen();
    }

    @Override
    public boolean isWarnEnabled() {
      return RunLog.isAnyOpen();
    }

    @Override
    public boolean isErrorEnabled() {
      return RunLog.isAnyOpen();
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        String format,
        @Nullable Object @Nullable [] arguments,
        @Nullable Throwable cause) {
      RunLog.write(
          level.name(),
          name,
          MessageFormatter.basicArrayFormat(format, arguments),
          cause,
          /* shouldFlush= */ false);
    }
  }
}
