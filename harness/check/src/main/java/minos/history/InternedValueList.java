package minos.history;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** A list of values that stores only their ids in {@link Values}. Sublists share its array. */
final class InternedValueList extends AbstractList<@Nullable Object> implements RandomAccess {
  private final Values values;
  private final int[] ids;
  private final int from;
  private final int to;

  InternedValueList(Values values, int[] ids, int from, int to) {
    this.values = values;
    this.ids = ids;
    this.from = from;
    this.to = to;
  }

  @Override
  public @Nullable Object get(int index) {
    return values.get(ids[from + Objects.checkIndex(index, size())]);
  }

  @Override
  public int size() {
    return to - from;
  }

  @Override
  public InternedValueList subList(int first, int end) {
    Objects.checkFromToIndex(first, end, size());
    return new InternedValueList(values, ids, from + first, from + end);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    if (other instanceof InternedValueList otherList && otherList.values == values) {
      return Arrays.equals(ids, from, to, otherList.ids, otherList.from, otherList.to);
    }
    return super.equals(other);
  }

  /** Unlike {@link #equals}, cannot use the ids: it must match other List implementations. */
  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
