package minos.kv;

import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;

/** A stored object that holds any number of strings; snapshots write it in several pieces. */
sealed interface StoredCollection extends StoredObject permits StoredSet, StoredList, StoredQueue {
  StringCollection elements();

  /** Writes the fields that the object has in addition to its elements; most have none. */
  default void encodeHead(Encoder to) {}

  @Override
  default void encode(Encoder to) {
    encodeHead(to);
    to.varint(elements().size());
    elements().forEach(to::string);
  }

  /** Adds the elements of one record of a snapshot. */
  default void decodeElements(Decoder from) throws MalformedBytesException {
    int count = from.count();
    for (int i = 0; i < count; i++) {
      elements().add(from.string());
    }
  }
}
