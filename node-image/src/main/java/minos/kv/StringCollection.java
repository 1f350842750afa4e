package minos.kv;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** A collection of strings whose iterators do not see later changes. */
sealed interface StringCollection extends Iterable<String> permits StringSequence, SortedStringSet {
  int size();

  /** Adds a string, and returns whether the collection has changed. */
  boolean add(String text);

  /** Iterates over the current strings; creating the iterator costs almost nothing. */
  @Override
  Iterator<String> iterator();

  default List<String> toList() {
    List<String> all = new ArrayList<>(size());
    forEach(all::add);
    return Collections.unmodifiableList(all);
  }
}
