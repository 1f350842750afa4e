package minos.host.cluster;

import java.util.OptionalInt;

/**
 * A port on which servers listen.
 *
 * @param optional whether some servers never listen on it, or only later
 * @param number fixed port number; if empty, Minos chooses a free one
 */
public record ServerPort(String name, boolean optional, OptionalInt number) {
  /** Creates a port that every server must open; Minos chooses its number. */
  public ServerPort(String name) {
    this(name, false, OptionalInt.empty());
  }
}
