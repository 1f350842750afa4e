package minos.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * A set of strings, sorted by UTF-16 code units, whose iterators do not see later changes. The
 * strings are kept in bounded copy-on-write arrays (leaves); an iterator copies only the list of
 * leaves.
 */
final class SortedStringSet implements StringCollection {
  private static final int LEAF_SIZE_MAX = 512;

  /** The strings in sorted order, split into parts (leaves) that are never empty. */
  private final List<String[]> leaves = new ArrayList<>();

  private int size;

  @Override
  public int size() {
    return size;
  }

  boolean contains(String element) {
    return !leaves.isEmpty() && Arrays.binarySearch(leaves.get(leafFor(element)), element) >= 0;
  }

  @Override
  public boolean add(String element) {
    if (leaves.isEmpty()) {
      leaves.add(new String[] {element});
      size = 1;
      return true;
    }
    int leafIndex = leafFor(element);
    String[] leaf = leaves.get(leafIndex);
    int searchResult = Arrays.binarySearch(leaf, element);
    if (searchResult >= 0) {
      return false;
    }
    int position = -searchResult - 1;
    String[] larger = Arrays.copyOf(leaf, leaf.length + 1);
    larger[position] = element;
    System.arraycopy(leaf, position, larger, position + 1, leaf.length - position);
    setOrSplit(leafIndex, larger, position);
    size++;
    return true;
  }

  /**
   * Replaces a leaf after an insert, splitting it in half if too large. If the new string is the
   * last in the leaf, only that string is split off, so that ascending inserts leave full leaves.
   */
  private void setOrSplit(int leafIndex, String[] leaf, int insertIndex) {
    if (leaf.length <= LEAF_SIZE_MAX) {
      leaves.set(leafIndex, leaf);
    } else {
      int splitIndex = insertIndex == leaf.length - 1 ? insertIndex : leaf.length / 2;
      leaves.set(leafIndex, Arrays.copyOf(leaf, splitIndex));
      leaves.add(leafIndex + 1, Arrays.copyOfRange(leaf, splitIndex, leaf.length));
    }
  }

  /** Removes a string, and returns whether it was present. */
  boolean remove(String element) {
    if (!contains(element)) {
      return false;
    }
    int leafIndex = leafFor(element);
    String[] leaf = leaves.get(leafIndex);
    if (leaf.length == 1) {
      leaves.remove(leafIndex);
    } else {
      int position = Arrays.binarySearch(leaf, element);
      String[] smaller = Arrays.copyOf(leaf, leaf.length - 1);
      System.arraycopy(leaf, position + 1, smaller, position, smaller.length - position);
      setOrMerge(leafIndex, smaller);
    }
    size--;
    return true;
  }

  /**
   * Replaces a leaf from which a string was removed, and merges it with the next leaf if both are
   * small.
   */
  private void setOrMerge(int leafIndex, String[] leaf) {
    boolean hasNext = leafIndex + 1 < leaves.size();
    if (hasNext && leaf.length + leaves.get(leafIndex + 1).length <= LEAF_SIZE_MAX / 2) {
      String[] next = leaves.get(leafIndex + 1);
      String[] joined = Arrays.copyOf(leaf, leaf.length + next.length);
      System.arraycopy(next, 0, joined, leaf.length, next.length);
      leaves.set(leafIndex, joined);
      leaves.remove(leafIndex + 1);
    } else {
      leaves.set(leafIndex, leaf);
    }
  }

  /** The index of the leaf that contains the string, or to which it would be added. */
  private int leafFor(String element) {
    int low = 0;
    int high = leaves.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) / 2;
      if (leaves.get(middle)[0].compareTo(element) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  @Override
  public Iterator<String> iterator() {
    return List.copyOf(leaves).stream().flatMap(Arrays::stream).iterator();
  }
}
