package minos.kv;

import java.util.List;
import minos.bytes.Decoder;
import minos.bytes.MalformedBytesException;

/** The kind of a stored object, fixed by its first write. */
public enum ObjectKind {
  REGISTER(1),
  COUNTER(2),
  SET(3),
  LIST(4),
  QUEUE(5),
  LOCK(6);

  private static final List<ObjectKind> ALL = List.of(values());

  private final int code;

  ObjectKind(int code) {
    this.code = code;
  }

  /** The number that identifies the kind in logs and snapshots. */
  int code() {
    return code;
  }

  static ObjectKind decode(Decoder from) throws MalformedBytesException {
    int code = from.octet();
    for (ObjectKind kind : ALL) {
      if (kind.code == code) {
        return kind;
      }
    }
    throw from.malformed("unknown kind of object: " + code);
  }
}
