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

  /**
   * Writes the whole state canonically: two objects of one kind are equal exactly if their bytes
   * are.
   */
  void encode(Encoder to);
}
