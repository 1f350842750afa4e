package minos.kv;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A queue of strings whose iterators do not see later changes. Creating an iterator copies nothing,
 * since elements never move in memory.
 */
final class StringSequence implements StringCollection {
  private static final int CHUNK_MIN = 4;
  private static final int CHUNK_MAX = 1024;

  /** An append-only array of strings, linked to the next chunk. */
  private static final class Chunk {
    private final @Nullable String[] strings;
    private @Nullable Chunk next;

    Chunk(int length) {
      strings = new @Nullable String[length];
    }
  }

  private Chunk headChunk = new Chunk(CHUNK_MIN);
  private int headIndex;
  private Chunk tailChunk = headChunk;
  private int tailIndex;
  private int size;

  @Override
  public int size() {
    return size;
  }

  @Override
  public boolean add(String element) {
    if (tailIndex == tailChunk.strings.length) {
      Chunk chunk = new Chunk(Math.min(CHUNK_MAX, 2 * tailChunk.strings.length));
      tailChunk.next = chunk;
      tailChunk = chunk;
      tailIndex = 0;
    }
    tailChunk.strings[tailIndex++] = element;
    size++;
    return true;
  }

  /** The oldest string, without removing it. */
  @Nullable String peek() {
    Iterator<String> strings = iterator();
    return strings.hasNext() ? strings.next() : null;
  }

  /** Removes and returns the oldest string. */
  @Nullable String poll() {
    Cursor cursor = new Cursor(headChunk, headIndex, size);
    if (!cursor.hasNext()) {
      return null;
    }
    String element = cursor.next();
    headChunk = cursor.chunk;
    headIndex = cursor.index;
    size--;
    return element;
  }

  @Override
  public Iterator<String> iterator() {
    return new Cursor(headChunk, headIndex, size);
  }

  private static final class Cursor implements Iterator<String> {
    private Chunk chunk;
    private int index;
    private int remaining;

    Cursor(Chunk chunk, int index, int remaining) {
      this.chunk = chunk;
      this.index = index;
      this.remaining = remaining;
    }

    @Override
    public boolean hasNext() {
      return remaining > 0;
    }

    @Override
    public String next() {
      if (index == chunk.strings.length && chunk.next != null) {
        chunk = chunk.next;
        index = 0;
      }
      String element = remaining > 0 ? chunk.strings[index] : null;
      if (element == null) {
        throw new NoSuchElementException();
      }
      index++;
      remaining--;
      return element;
    }
  }
}
