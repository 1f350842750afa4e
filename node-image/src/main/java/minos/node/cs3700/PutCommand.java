package minos.node.cs3700;

import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.raft.InvariantViolationException;
import minos.raft.Payload;

/** A put command in the log. */
record PutCommand(String key, String value) {
  Payload encode() {
    return new Payload(new Encoder().string(key).string(value).toBytes());
  }

  static PutCommand decode(Payload payload) {
    try {
      Decoder decoder = new Decoder(payload.bytes());
      return new PutCommand(decoder.string(), decoder.string());
    } catch (MalformedBytesException e) {
      throw new InvariantViolationException("a committed entry is not a put: " + e.getMessage());
    }
  }
}
