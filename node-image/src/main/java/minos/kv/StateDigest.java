package minos.kv;

import minos.bytes.Encoder;

/** Computes a 64-bit FNV-1a digest of the state machine: its objects and client sessions. */
final class StateDigest {
  private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private long hash = FNV_OFFSET_BASIS;

  private StateDigest() {}

  static long of(NamedObjects store, ClientSessions sessions) {
    StateDigest digest = new StateDigest();
    store
        .objects()
        .forEach((name, object) -> {
          Encoder bytes = new Encoder().string(name).octet(object.kind().code());
          object.encode(bytes);
          digest.add(bytes.toBytes());
        });
    Encoder bytes = new Encoder();
    sessions.encode(bytes);
    digest.add(bytes.toBytes());
    return digest.hash;
  }

  /** Mixes in the length, as four bytes, and then the content. */
  private void add(byte[] bytes) {
    for (int shift = 0; shift < 32; shift += 8) {
      mix((bytes.length >>> shift) & 0xFF);
    }
    for (byte b : bytes) {
      mix(b & 0xFF);
    }
  }

  private void mix(int octet) {
    hash = (hash ^ octet) * FNV_PRIME;
  }
}
