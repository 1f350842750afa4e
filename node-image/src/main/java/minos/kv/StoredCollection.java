package minos.kv;

import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;

/** A stored object that holds any number of strings. It may span several snapshot records. */
sealed interface StoredCollection extends StoredObject permits StoredSet, StoredList, StoredQueue {
  StringCollection elements();

  /** Writes any fields other than the elements, such as a queue's id. */
  default void encodeHeader(Encoder to) {}

  @Override
  default void encode(Encoder to) {
    encodeHeader(to);
    to.varint(elements().size());
    elements().forEach(to::string);
  }

  /** Adds the elements of one record of a snapshot. */
  default void decodeElements(Decoder from) throws MalformedBytesException {
    int count = from.readCount();
    for (int i = 0; i < count; i++) {
      elements().add(from.string());
    }
  }
}
