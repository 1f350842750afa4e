package minos.kv;

import minos.bytes.Encoder;

/** An object of the key-value store. */
sealed interface StoredObject permits StoredRegister, StoredCounter, StoredCollection, StoredLock {

  default ObjectKind kind() {
    return switch (this) {
      case StoredRegister register -> ObjectKind.REGISTER;
      case StoredCounter counter -> ObjectKind.COUNTER;
      case StoredSet set -> ObjectKind.SET;
      case StoredList list -> ObjectKind.LIST;
      case StoredQueue queue -> ObjectKind.QUEUE;
      case StoredLock lock -> ObjectKind.LOCK;
    };
  }

  /** Writes the whole state. Objects of one kind have equal bytes if and only if they are equal. */
  void encode(Encoder to);
}
