package minos.bytes;

import java.io.IOException;

/**
 * Thrown if bytes from another process, a disk or another version cannot be decoded. The caller
 * decides what to do, such as closing the connection.
 */
public final class MalformedBytesException extends IOException {
  public MalformedBytesException(String why) {
    super(why);
  }
}
