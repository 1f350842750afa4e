package minos.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * A set of strings, sorted by UTF-16 code units, whose iterators do not see later changes. Creating
 * an iterator copies only the list of leaves, which have a limited size and are replaced, never
 * modified.
 */
final class SortedStringSet implements StringCollection {
  private static final int LEAF_MAX = 512;

  /** The strings in sorted order, split into parts (leaves) that are never empty. */
  private final List<String[]> leaves = new ArrayList<>();

  private int size;

  @Override
  public int size() {
    return size;
  }

  boolean contains(String text) {
    return !leaves.isEmpty() && Arrays.binarySearch(leaves.get(leafFor(text)), text) >= 0;
  }

  @Override
  public boolean add(String text) {
    if (leaves.isEmpty()) {
      leaves.add(new String[] {text});
      size = 1;
      return true;
    }
    int at = leafFor(text);
    String[] leaf = leaves.get(at);
    int found = Arrays.binarySearch(leaf, text);
    if (found >= 0) {
      return false;
    }
    int place = -found - 1;
    String[] larger = Arrays.copyOf(leaf, leaf.length + 1);
    larger[place] = text;
    System.arraycopy(leaf, place, larger, place + 1, leaf.length - place);
    replace(at, larger, place);
    size++;
    return true;
  }

  /**
   * Replaces a leaf to which a string was added; splits it if it is too large, in half or before a
   * new last string.
   */
  private void replace(int at, String[] leaf, int added) {
    if (leaf.length <= LEAF_MAX) {
      leaves.set(at, leaf);
    } else {
      int border = added == leaf.length - 1 ? added : leaf.length / 2;
      leaves.set(at, Arrays.copyOf(leaf, border));
      leaves.add(at + 1, Arrays.copyOfRange(leaf, border, leaf.length));
    }
  }

  /** Removes a string, and returns whether it was present. */
  boolean remove(String text) {
    if (!contains(text)) {
      return false;
    }
    int at = leafFor(text);
    String[] leaf = leaves.get(at);
    if (leaf.length == 1) {
      leaves.remove(at);
    } else {
      int place = Arrays.binarySearch(leaf, text);
      String[] smaller = Arrays.copyOf(leaf, leaf.length - 1);
      System.arraycopy(leaf, place + 1, smaller, place, smaller.length - place);
      shrink(at, smaller);
    }
    size--;
    return true;
  }

  /**
   * Replaces a leaf from which a string was removed, and merges it with the next leaf if both are
   * small.
   */
  private void shrink(int at, String[] leaf) {
    String[] next = at + 1 < leaves.size() ? leaves.get(at + 1) : new String[LEAF_MAX];
    if (leaf.length + next.length <= LEAF_MAX / 2) {
      String[] joined = Arrays.copyOf(leaf, leaf.length + next.length);
      System.arraycopy(next, 0, joined, leaf.length, next.length);
      leaves.set(at, joined);
      leaves.remove(at + 1);
    } else {
      leaves.set(at, leaf);
    }
  }

  /** The index of the leaf that contains the string, or to which it would be added. */
  private int leafFor(String text) {
    int low = 0;
    int high = leaves.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) / 2;
      if (leaves.get(middle)[0].compareTo(text) <= 0) {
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
