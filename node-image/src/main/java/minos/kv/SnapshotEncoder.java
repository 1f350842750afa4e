package minos.kv;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import minos.bytes.Encoder;
import minos.kv.ClientSessions.ClientSession;
import minos.raft.RaftRules;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot of the state machine in chunks, while commands continue (copy-on-write, Raft
 * paper §7). Equal states give equal bytes.
 *
 * <p>Each chunk is a four-byte length and a block of whole records. The records of a snapshot are a
 * header, the sessions in LRU order, the objects by name, and an end record. The end record counts
 * the sessions and objects. Large collections continue in extra records.
 */
public final class SnapshotEncoder {
  /** Version of this format. */
  public static final int VERSION = 1;

  // The tags with which records begin.
  static final int HEADER = 1;
  static final int SESSION = 2;
  static final int OBJECT = 3;
  static final int END = 4;

  /** The tag of a record with more elements of the preceding object. */
  static final int ELEMENTS = 5;

  private enum Stage {
    BEGIN,
    SESSIONS,
    OBJECTS,
    DONE
  }

  private final long appliedIndex;
  private final long timeNanos;
  private final NavigableMap<String, StoredObject> objects;
  private final Map<Long, ClientSession> unwrittenSessions;
  private final Map<Long, byte[]> sessionCopies = new HashMap<>();

  /**
   * The old versions of objects that changed before being encoded. Empty means that the object did
   * not exist.
   */
  private final NavigableMap<String, Optional<ObjectCopy>> objectCopies = new TreeMap<>();

  /** Elements of the current object that are still to be written. */
  private Iterator<String> elements = Collections.emptyIterator();

  private Stage stage = Stage.BEGIN;
  private @Nullable String lastWrittenName;
  private long sessionAndObjectCount;

  /**
   * A point-in-time copy of an object.
   *
   * @param header the object's encoding without its elements
   * @param elements empty unless the object is a collection
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record ObjectCopy(byte[] header, Optional<Iterator<String>> elements) {
    static ObjectCopy of(StoredObject object) {
      Encoder header = new Encoder().octet(object.kind().code());
      if (object instanceof StoredCollection collection) {
        collection.encodeHeader(header);
        return new ObjectCopy(header.toBytes(), Optional.of(collection.elements().iterator()));
      }
      object.encode(header);
      return new ObjectCopy(header.toBytes(), Optional.empty());
    }
  }

  SnapshotEncoder(
      long appliedIndex,
      NavigableMap<String, StoredObject> objects,
      ClientSessions sessions,
      RaftRules rules) {
    this.appliedIndex = appliedIndex;
    this.timeNanos = sessions.timeNanos();
    this.objects = objects;
    this.unwrittenSessions =
        rules.snapshotHoldsSessions()
            ? new LinkedHashMap<>(sessions.inLruOrder())
            : new LinkedHashMap<>();
  }

  /** Copies a session if the snapshot still needs it; to be called before the session is used. */
  void beforeSessionUse(long id, ClientSession session) {
    // A session's id is the index of the entry that opened it.
    boolean existedAtSnapshot = id <= appliedIndex;
    boolean isStillNeeded = existedAtSnapshot && (stage == Stage.BEGIN || stage == Stage.SESSIONS);
    if (isStillNeeded && !sessionCopies.containsKey(id)) {
      sessionCopies.put(id, encode(session));
    }
  }

  /**
   * Copies an object if the snapshot still needs it; to be called before the object is created,
   * changed or removed.
   */
  void beforeChange(String name) {
    boolean isAlreadyWritten =
        stage == Stage.DONE || (lastWrittenName != null && name.compareTo(lastWrittenName) <= 0);
    if (!isAlreadyWritten && !objectCopies.containsKey(name)) {
      objectCopies.put(name, Optional.ofNullable(objects.get(name)).map(ObjectCopy::of));
    }
  }

  /**
   * Encodes the next chunk; empty after the last one.
   *
   * @param targetBytes approximate size
   */
  public Optional<byte[]> nextChunk(int targetBytes) {
    if (stage == Stage.DONE) {
      return Optional.empty();
    }
    Encoder block = new Encoder();
    while (stage != Stage.DONE && block.size() < targetBytes) {
      switch (stage) {
        case BEGIN -> {
          block.octet(HEADER).varint(VERSION).varint(appliedIndex).varint(timeNanos);
          stage = Stage.SESSIONS;
        }
        case SESSIONS -> writeSessions(block, targetBytes);
        case OBJECTS -> writeObjects(block, targetBytes);
        case DONE -> {}
      }
    }
    byte[] content = block.toBytes();
    return Optional.of(
        ByteBuffer.allocate(Integer.BYTES + content.length)
            .putInt(content.length)
            .put(content)
            .array());
  }

  /** Abandons the snapshot and stops copy-on-write. */
  public void abort() {
    stage = Stage.DONE;
    unwrittenSessions.clear();
    sessionCopies.clear();
    objectCopies.clear();
    elements = Collections.emptyIterator();
  }

  private void writeSessions(Encoder block, int targetBytes) {
    Iterator<Map.Entry<Long, ClientSession>> remaining = unwrittenSessions.entrySet().iterator();
    while (remaining.hasNext() && block.size() < targetBytes) {
      Map.Entry<Long, ClientSession> next = remaining.next();
      byte[] copy = sessionCopies.remove(next.getKey());
      block.octet(SESSION).varint(next.getKey());
      block.raw(copy == null ? encode(next.getValue()) : copy);
      sessionAndObjectCount++;
      remaining.remove();
    }
    if (!remaining.hasNext()) {
      stage = Stage.OBJECTS;
      sessionCopies.clear();
    }
  }

  /** Merges the live objects and the copies in name order; a copy replaces the live object. */
  private void writeObjects(Encoder block, int targetBytes) {
    if (elements.hasNext()) {
      block.octet(ELEMENTS);
      writeElements(block, targetBytes);
    }
    Map<String, StoredObject> unwritten =
        lastWrittenName == null
            ? objects
            : objects.tailMap(lastWrittenName, /* inclusive= */ false);
    Iterator<Map.Entry<String, StoredObject>> liveObjects = unwritten.entrySet().iterator();
    Map.@Nullable Entry<String, StoredObject> nextLive =
        liveObjects.hasNext() ? liveObjects.next() : null;
    while (block.size() < targetBytes) {
      Map.Entry<String, Optional<ObjectCopy>> nextCopy = objectCopies.firstEntry();
      if (nextLive == null && nextCopy == null) {
        block.octet(END).varint(sessionAndObjectCount);
        stage = Stage.DONE;
        return;
      }
      if (nextCopy != null
          && (nextLive == null || nextCopy.getKey().compareTo(nextLive.getKey()) <= 0)) {
        objectCopies.remove(nextCopy.getKey());
        lastWrittenName = nextCopy.getKey();
        nextCopy
            .getValue()
            .ifPresent(saved -> writeObject(block, nextCopy.getKey(), saved, targetBytes));
      } else if (nextLive != null) {
        lastWrittenName = nextLive.getKey();
        writeObject(block, nextLive.getKey(), nextLive.getValue(), targetBytes);
      }
      // Move past the live object if it was just written, or if its copy took its place.
      if (nextLive != null && nextLive.getKey().equals(lastWrittenName)) {
        nextLive = liveObjects.hasNext() ? liveObjects.next() : null;
      }
    }
  }

  /** Writes an object that has not changed since the snapshot began. */
  private void writeObject(Encoder block, String name, StoredObject object, int targetBytes) {
    if (object instanceof StoredCollection) {
      writeObject(block, name, ObjectCopy.of(object), targetBytes);
    } else {
      block.octet(OBJECT).string(name).octet(object.kind().code());
      object.encode(block);
      sessionAndObjectCount++;
    }
  }

  private void writeObject(Encoder block, String name, ObjectCopy object, int targetBytes) {
    block.octet(OBJECT).string(name).raw(object.header());
    sessionAndObjectCount++;
    if (object.elements().isPresent()) {
      elements = object.elements().get();
      writeElements(block, targetBytes);
    }
  }

  /** Writes as many elements as fit. */
  private void writeElements(Encoder block, int targetBytes) {
    Encoder batch = new Encoder();
    int count = 0;
    while (elements.hasNext() && block.size() + batch.size() < targetBytes) {
      batch.string(elements.next());
      count++;
    }
    block.varint(count).raw(batch.toBytes());
  }

  private static byte[] encode(ClientSession session) {
    Encoder encoder = new Encoder();
    session.encode(encoder);
    return encoder.toBytes();
  }
}
