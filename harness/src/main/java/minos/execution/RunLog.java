package minos.execution;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import minos.results.RunFolder;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Writes everything that is logged during a run to {@code minos.log}. */
final class RunLog implements AutoCloseable {
  private static final String RUN = "minos.run";

  private final Logger root;
  private final Logger own;
  private final FileAppender<ILoggingEvent> appender = new FileAppender<>();

  RunLog(RunFolder folder) {
    root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    own = (Logger) LoggerFactory.getLogger("minos");
    // In a user's tests the root logger has the user's settings. This log is complete anyway, and
    // does not appear on the user's terminal.
    own.setLevel(Level.INFO);
    own.setAdditive(false);
    LoggerContext context = root.getLoggerContext();
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern("%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %logger{20} %msg%n");
    encoder.start();
    appender.addFilter(ownLines(folder.path().toString()));
    MDC.put(RUN, folder.path().toString());
    appender.setContext(context);
    appender.setEncoder(encoder);
    appender.setFile(folder.log().toString());
    appender.start();
    root.addAppender(appender);
    own.addAppender(appender);
  }

  void note(String line) {
    own.info("{}", line);
  }

  /**
   * Keeps the lines of this run: simulated runs execute in parallel, each in a thread with its own
   * context.
   */
  private static Filter<ILoggingEvent> ownLines(String run) {
    return new Filter<>() {
      @Override
      public FilterReply decide(ILoggingEvent event) {
        return event.getMDCPropertyMap().getOrDefault(RUN, run).equals(run)
            ? FilterReply.NEUTRAL
            : FilterReply.DENY;
      }
    };
  }

  @Override
  public void close() {
    MDC.remove(RUN);
    root.detachAppender(appender);
    own.detachAppender(appender);
    appender.stop();
  }
}
