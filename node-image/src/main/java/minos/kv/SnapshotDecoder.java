package minos.kv;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import minos.bytes.Decoder;
import minos.bytes.MalformedBytesException;
import minos.raft.RaftRules;
import org.jspecify.annotations.Nullable;

/**
 * Restores the state machine from a snapshot, fed in chunks of any size. A snapshot is a sequence
 * of length-prefixed blocks, each with tagged records; the header record comes first, and only
 * once.
 */
public final class SnapshotDecoder {
  private static final int LENGTH_BYTES = 4;

  private final RaftRules rules;
  private final ClientSessions sessions =
      new ClientSessions(ClientSessions.SESSIONS_MAX, ClientSessions.REPLIES_PER_SESSION_MAX);
  private final NavigableMap<String, StoredObject> objects = new TreeMap<>();
  private byte[] pendingBytes = new byte[0];
  private @Nullable StoredObject currentObject;
  private long appliedIndex;
  private long sessionsAndObjectsRead;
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
    Decoder decoder = new Decoder(Arrays.copyOfRange(firstBytes, start, firstBytes.length));
    if (decoder.octet() != SnapshotEncoder.HEADER) {
      throw decoder.malformed("the snapshot has no header");
    }
    return decoder.varint();
  }

  private void decodeBlock(Decoder decoder) throws MalformedBytesException {
    while (!decoder.isAtEnd()) {
      int tag = decoder.octet();
      boolean isHeader = tag == SnapshotEncoder.HEADER;
      boolean isInOrder = isHeader ? !sawHeader : sawHeader;
      if (sawEnd || !isInOrder) {
        throw decoder.malformed("records out of order");
      }
      switch (tag) {
        case SnapshotEncoder.HEADER -> decodeHeader(decoder);
        case SnapshotEncoder.SESSION -> {
          long sessionId = decoder.varint();
          sessions.restore(sessionId, decoder);
          sessionsAndObjectsRead++;
        }
        case SnapshotEncoder.OBJECT -> {
          String name = decoder.string();
          currentObject = decodeObject(name, decoder);
          objects.put(name, currentObject);
          sessionsAndObjectsRead++;
        }
        case SnapshotEncoder.ELEMENTS -> decodeMoreElements(decoder);
        case SnapshotEncoder.END -> decodeEnd(decoder);
        default -> throw decoder.malformed("unknown kind of record: " + tag);
      }
    }
  }

  private void decodeHeader(Decoder decoder) throws MalformedBytesException {
    long version = decoder.varint();
    if (version != SnapshotEncoder.VERSION) {
      throw decoder.malformed(
          "the snapshot has format version " + version + ", expected " + SnapshotEncoder.VERSION);
    }
    appliedIndex = decoder.varint();
    sessions.advanceTimeTo(decoder.varint());
    sawHeader = true;
  }

  private static StoredObject decodeObject(String name, Decoder decoder)
      throws MalformedBytesException {
    return switch (ObjectKind.decode(decoder)) {
      case REGISTER -> StoredRegister.decode(decoder);
      case COUNTER -> StoredCounter.decode(decoder);
      case SET -> withElements(new StoredSet(), decoder);
      case LIST -> withElements(new StoredList(), decoder);
      case QUEUE -> withElements(StoredQueue.decodeHeader(name, decoder), decoder);
      case LOCK -> StoredLock.decode(decoder);
    };
  }

  private static StoredObject withElements(StoredCollection object, Decoder decoder)
      throws MalformedBytesException {
    object.decodeElements(decoder);
    return object;
  }

  private void decodeMoreElements(Decoder decoder) throws MalformedBytesException {
    if (!(currentObject instanceof StoredCollection object)) {
      throw decoder.malformed("elements without an object");
    }
    object.decodeElements(decoder);
  }

  private void decodeEnd(Decoder decoder) throws MalformedBytesException {
    long count = decoder.varint();
    if (count != sessionsAndObjectsRead) {
      throw decoder.malformed(
          "the snapshot should have " + count + " records, but has " + sessionsAndObjectsRead);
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
      throw new MalformedBytesException(
          "the snapshot ends after " + sessionsAndObjectsRead + " records");
    }
    return new StateMachine(rules, new NamedObjects(objects), sessions, appliedIndex);
  }
}
