package minos.kv;

import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.kv.Command.Change;
import minos.kv.Command.InSession;
import minos.kv.Command.OpenSession;

/** Encodes commands for the log and for messages. */
public final class CommandCodec {
  private static final int OPEN_SESSION = 1;
  private static final int IN_SESSION = 2;

  private CommandCodec() {}

  public static void encode(Command command, Encoder to) {
    switch (command) {
      case OpenSession() -> to.octet(OPEN_SESSION);
      case InSession(long session, long sequence, long acknowledged, Change change) ->
          ChangeCodec.encode(
              change, to.octet(IN_SESSION).varint(session).varint(sequence).varint(acknowledged));
    }
  }

  public static Command decode(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    return switch (tag) {
      case OPEN_SESSION -> new OpenSession();
      case IN_SESSION ->
          new InSession(from.varint(), from.varint(), from.varint(), ChangeCodec.decode(from));
      default -> throw from.malformed("unknown kind of command: " + tag);
    };
  }
}
