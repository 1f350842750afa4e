package minos.kv;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import minos.bytes.Decoder;
import minos.bytes.MalformedBytesException;
import minos.raft.RaftRules;
import org.jspecify.annotations.Nullable;

/** Restores the state machine from a snapshot, fed in chunks of any size. */
public final class SnapshotDecoder {
  private static final int LENGTH_BYTES = 4;

  private final RaftRules rules;
  private final ClientSessions sessions =
      new ClientSessions(ClientSessions.SESSIONS_MAX, ClientSessions.REPLIES_MAX);
  private final NavigableMap<String, StoredObject> objects = new TreeMap<>();
  private byte[] pendingBytes = new byte[0];
  private @Nullable StoredObject currentObject;
  private long appliedIndex;
  private long recordsRead;
  private boolean sawHeader;
  private boolean sawEnd;

  public SnapshotDecoder(RaftRules rules) {
    this.rules = rules;
  }

  /**
   * Decodes the next bytes of the snapshot.
   *
   * @throws MalformedBytesException if they are not valid {@link SnapshotEncoder} output
   */
  public void add(byte[] chunk) throws MalformedBytesException {
    byte[] bytes = Arrays.copyOf(pendingBytes, pendingBytes.length + chunk.length);
    System.arraycopy(chunk, 0, bytes, pendingBytes.length, chunk.length);
    int start = 0;
    while (bytes.length - start >= LENGTH_BYTES) {
      int length = ByteBuffer.wrap(bytes).getInt(start);
      if (length < 0) {
        throw new MalformedBytesException("invalid length of a block: " + length);
      }
      boolean isBlockComplete = bytes.length - start - LENGTH_BYTES >= length;
if (!isBlockComplete) {
        break;
      }
      start += LENGTH_BYTES;
      decodeBlock(new Decoder(Arrays.copyOfRange(bytes, start, start + length)));
      start += length;
    }
    pendingBytes = Arrays.copyOfRange(bytes, start, bytes.length);
  }

  /**
   * Reads the format version of a snapshot.
   *
   * @param firstBytes its first bytes: a length, the tag of a header, and the version
   * @throws MalformedBytesException if the bytes are not the start of a snapshot
   */
  public static long readVersion(byte[] firstBytes) throws MalformedBytesException {
    int start = Math.min(LENGTH_BYTES, firstBytes.length);
    Decoder from = new Decoder(Arrays.copyOfRange(firstBytes, start, firstBytes.length));
    if (from.octet() != SnapshotEncoder.HEADER) {
      throw from.malformed("the snapshot has no header");
    }
    return from.varint();
  }

  private void decodeBlock(Decoder from) throws MalformedBytesException {
    while (!from.isAtEnd()) {
      int tag = from.octet();
      boolean isHeader = tag == SnapshotEncoder.HEADER;
boolean isInOrder = isHeader ? !sawHeader : sawHeader;
if (sawEnd || !isInOrder) {
        throw from.malformed("records out of order");
      }
      switch (tag) {
        case SnapshotEncoder.HEADER -> decodeHeader(from);
        case SnapshotEncoder.SESSION -> {
          long sessionId = from.varint();
sessions.restore(sessionId, from);
          recordsRead++;
        }
        case SnapshotEncoder.OBJECT -> {
          String name = from.string();
          currentObject = decodeObject(name, from);
          objects.put(name, currentObject);
          recordsRead++;
        }
        case SnapshotEncoder.ELEMENTS -> decodeMoreElements(from);
        case SnapshotEncoder.END -> decodeEnd(from);
        default -> throw from.malformed("unknown kind of record: " + tag);
      }
    }
  }

  private void decodeHeader(Decoder from) throws MalformedBytesException {
    long version = from.varint();
    if (version != SnapshotEncoder.VERSION) {
      throw from.malformed(
          "the snapshot has format version " + version + ", expected " + SnapshotEncoder.VERSION);
    }
    appliedIndex = from.varint();
    sessions.advanceTimeTo(from.varint());
    sawHeader = true;
  }

  private static StoredObject decodeObject(String name, Decoder from)
      throws MalformedBytesException {
    return switch (ObjectKind.decode(from)) {
      case REGISTER -> StoredRegister.decode(from);
      case COUNTER -> StoredCounter.decode(from);
      case SET -> withElements(new StoredSet(), from);
      case LIST -> withElements(new StoredList(), from);
      case QUEUE -> withElements(StoredQueue.decodeHeader(name, from), from);
      case LOCK -> StoredLock.decode(from);
    };
  }

  private static StoredObject withElements(StoredCollection object, Decoder from)
      throws MalformedBytesException {
    object.decodeElements(from);
    return object;
  }

  private void decodeMoreElements(Decoder from) throws MalformedBytesException {
    if (!(currentObject instanceof StoredCollection object)) {
      throw from.malformed("elements without an object");
    }
    object.decodeElements(from);
  }

  private void decodeEnd(Decoder from) throws MalformedBytesException {
    long count = from.varint();
    if (count != recordsRead) {
      throw from.malformed(
          "the snapshot should have " + count + " records, but has " + recordsRead);
    }
    sawEnd = true;
  }

  /**
   * Returns the restored state machine; to be called once, after all bytes were added.
   *
   * @throws MalformedBytesException if bytes are missing
   */
  public StateMachine finish() throws MalformedBytesException {
    if (!sawEnd || pendingBytes.length > 0) {
      throw new MalformedBytesException("the snapshot ends after " + recordsRead + " records");
    }
    return new StateMachine(rules, new NamedObjects(objects), sessions, appliedIndex);
  }
}
