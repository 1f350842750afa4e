package minos.node;

import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Consumer;
import minos.raft.NodeId;

/** Prints the server's log for operators: UTC time, name of the server, event. */
public record ConsoleLog(NodeId self, PrintStream out) implements Consumer<String> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  @Override
  public void accept(String event) {
    out.println(TIME.format(Instant.now()) + " " + self + " " + event);
  }
}
