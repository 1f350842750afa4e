package minos.kv;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import minos.bytes.Decoder;
import minos.bytes.MalformedBytesException;
import minos.raft.RaftRules;
import org.jspecify.annotations.Nullable;

/** Restores the state machine from a snapshot, which it receives in pieces of any size. */
public final class SnapshotDecoder {
  private static final int LENGTH_BYTES = 4;

  private final RaftRules rules;
  private final ClientSessions sessions =
      new ClientSessions(ClientSessions.SESSIONS_MAX, ClientSessions.REPLIES_MAX);
  private final NavigableMap<String, StoredObject> objects = new TreeMap<>();
  private byte[] waiting = new byte[0];
  private @Nullable StoredObject latest;
  private long applied;
  private long read;
  private boolean begun;
  private boolean ended;

  public SnapshotDecoder(RaftRules rules) {
    this.rules = rules;
  }

  /**
   * Decodes the next bytes of the snapshot.
   *
   * @throws MalformedBytesException if no {@link SnapshotEncoder} has written them
   */
  public void add(byte[] piece) throws MalformedBytesException {
    byte[] bytes = Arrays.copyOf(waiting, waiting.length + piece.length);
    System.arraycopy(piece, 0, bytes, waiting.length, piece.length);
    int start = 0;
    while (bytes.length - start >= LENGTH_BYTES) {
      int length = ByteBuffer.wrap(bytes).getInt(start);
      if (length < 0) {
        throw new MalformedBytesException("invalid length of a block: " + length);
      }
      if (bytes.length - start - LENGTH_BYTES < length) {
        break;
      }
      start += LENGTH_BYTES;
      block(new Decoder(Arrays.copyOfRange(bytes, start, start + length)));
      start += length;
    }
    waiting = Arrays.copyOfRange(bytes, start, bytes.length);
  }

  /**
   * Reads the format version of a snapshot.
   *
   * @param beginning its first bytes: a length, the tag of a header, and the version
   * @throws MalformedBytesException if they are no such beginning
   */
  public static long version(byte[] beginning) throws MalformedBytesException {
    int start = Math.min(LENGTH_BYTES, beginning.length);
    Decoder from = new Decoder(Arrays.copyOfRange(beginning, start, beginning.length));
    if (from.octet() != SnapshotEncoder.HEADER) {
      throw from.malformed("the snapshot has no header");
    }
    return from.varint();
  }

  private void block(Decoder from) throws MalformedBytesException {
    while (!from.isAtEnd()) {
      int tag = from.octet();
      if (ended || begun == (tag == SnapshotEncoder.HEADER)) {
        throw from.malformed("records out of order");
      }
      switch (tag) {
        case SnapshotEncoder.HEADER -> header(from);
        case SnapshotEncoder.SESSION -> {
          sessions.restore(from.varint(), from);
          read++;
        }
        case SnapshotEncoder.OBJECT -> {
          String name = from.text();
          latest = object(name, from);
          objects.put(name, latest);
          read++;
        }
        case SnapshotEncoder.ELEMENTS -> more(from);
        case SnapshotEncoder.END -> end(from);
        default -> throw from.malformed("unknown kind of record: " + tag);
      }
    }
  }

  private void header(Decoder from) throws MalformedBytesException {
    long version = from.varint();
    if (version != SnapshotEncoder.VERSION) {
      throw from.malformed(
          "the snapshot has format version " + version + ", expected " + SnapshotEncoder.VERSION);
    }
    applied = from.varint();
    sessions.passTimeTo(from.varint());
    begun = true;
  }

  private static StoredObject object(String name, Decoder from) throws MalformedBytesException {
    return switch (ObjectKind.decode(from)) {
      case REGISTER -> StoredRegister.decode(from);
      case COUNTER -> StoredCounter.decode(from);
      case SET -> withRun(new StoredSet(), from);
      case LIST -> withRun(new StoredList(), from);
      case QUEUE -> withRun(StoredQueue.decodeHead(name, from), from);
      case LOCK -> StoredLock.decode(from);
    };
  }

  private static StoredObject withRun(StoredCollection object, Decoder from)
      throws MalformedBytesException {
    object.takeRun(from);
    return object;
  }

  private void more(Decoder from) throws MalformedBytesException {
    if (!(latest instanceof StoredCollection object)) {
      throw from.malformed("elements without an object");
    }
    object.takeRun(from);
  }

  private void end(Decoder from) throws MalformedBytesException {
    long count = from.varint();
    if (count != read) {
      throw from.malformed("the snapshot should have " + count + " records, but has " + read);
    }
    ended = true;
  }

  /**
   * Returns the restored state machine; to be called once, after all bytes were added.
   *
   * @throws MalformedBytesException if bytes are missing
   */
  public StateMachine machine() throws MalformedBytesException {
    if (!ended || waiting.length > 0) {
      throw new MalformedBytesException("the snapshot ends after " + read + " records");
    }
    return new StateMachine(rules, new NamedObjects(objects), sessions, applied);
  }
}
