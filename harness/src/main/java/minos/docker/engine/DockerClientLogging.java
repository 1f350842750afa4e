package minos.docker.engine;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Turns off the verbose logging of Docker's Java client. */
public final class DockerClientLogging {
  private static final List<String> TALKERS =
      List.of("org.testcontainers", "com.github.dockerjava");

  private DockerClientLogging() {}

  public static void silence() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      for (String talker : TALKERS) {
        Logger logger = context.getLogger(talker);
        logger.setLevel(Level.OFF);
      }
    }
  }
}
