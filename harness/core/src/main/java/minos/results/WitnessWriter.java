package minos.results;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import minos.check.proof.Witness;
import minos.history.Columns;
import minos.history.Op;
import minos.history.Operation;
import minos.json.JsonTrees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a linearization of a history as JSON lines: the operations on each object, in the order in
 * which they took effect. If no witness (one object's order) is added, no file is created.
 */
public final class WitnessWriter implements AutoCloseable {
  private final Path file;
  private final Columns columns;
  private @Nullable BufferedWriter out;

  public WitnessWriter(Path file, Columns columns) {
    this.file = file;
    this.columns = columns;
  }

  public void add(Witness witness) throws FileAccessException {
    try {
      if (out == null) {
        out = Files.newBufferedWriter(file);
      }
      for (int op : witness.order()) {
        out.write(line(columns.operation(op)));
        out.newLine();
      }
    } catch (IOException e) {
      throw FileAccessException.userFileWriteError(file, e);
    }
  }

  /**
   * Formats an operation; {@code index} is its invocation's history index, and {@code result} is
   * omitted if unknown.
   */
  private static String line(Operation operation) {
    Op invocation = operation.invocation();
    ObjectNode node = JsonTrees.newObject();
    node.set("key", JsonTrees.toTree(invocation.key()));
    node.put("index", invocation.index())
        .put("process", invocation.process())
        .put("f", invocation.f());
    node.set("value", JsonTrees.toTree(invocation.value()));
    if (operation.isOk()) {
      node.set("result", JsonTrees.toTree(operation.result()));
    }
    return node.toString();
  }

  @Override
  public void close() throws FileAccessException {
    try {
      if (out != null) {
        out.close();
      }
    } catch (IOException e) {
      throw FileAccessException.userFileWriteError(file, e);
    }
  }
}
