package minos.model;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A built-in model whose state consists of cells that each hold one value, such as registers or the
 * elements of a set. A checker can follow a value from write to read without knowing the state.
 */
public interface CellModel {
  /** The name of the cell of a model that has no other. */
  String ONLY_CELL = "";

  /** What an append leaves if the old string is unknown: some string with this end. */
  record Appended(String suffix) {}

  /**
   * For each cell, what a valid call finds before it changes anything, and what it leaves at its
   * end. May omit what the call finds, but nothing that it leaves.
   */
  Map<Object, Access> cellAccesses(Call call);

  @Nullable Object initialValueOf(Object cell);
}
