package minos.node.maelstrom;

import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.raft.InvariantViolationException;
import minos.raft.Payload;

/**
 * A client request in the log, with the name of the node that must answer it.
 *
 * @param number the number of the request at that node, from 0
 * @param body the body as the client sent it
 */
record MaelstromRequest(String node, int number, String body) {
  Payload encode() {
    return new Payload(new Encoder().string(node).varint(number).string(body).toBytes());
  }

  static MaelstromRequest decode(Payload payload) {
    try {
      Decoder decoder = new Decoder(payload.bytes());
      return new MaelstromRequest(decoder.string(), (int) decoder.varint(), decoder.string());
    } catch (MalformedBytesException e) {
      throw new InvariantViolationException(
          "a committed entry is not a request: " + e.getMessage());
    }
  }
}
