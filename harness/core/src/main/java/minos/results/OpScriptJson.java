package minos.results;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import minos.history.Op;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.history.write.JsonLines;
import minos.json.JsonTrees;
import minos.run.OpScript;

/** Reads and writes the scripts of operations in {@code run.json}, in the format of the history. */
final class OpScriptJson {
  private static final String LOAD = "load";
  private static final String FINALS = "finals";

  private OpScriptJson() {}

  static void write(OpScript script, ObjectNode node) {
    write(script.load(), node.putArray(LOAD));
    write(script.finals(), node.putArray(FINALS));
  }

  private static void write(List<Op> ops, ArrayNode array) {
    for (Op op : ops) {
      try {
        array.add(JsonTrees.parse(JsonLines.line(op)));
      } catch (JsonProcessingException e) {
        throw new IllegalStateException("cannot write an operation as JSON", e);
      }
    }
  }

  /**
   * @throws IllegalArgumentException naming the invalid operation
   */
  static OpScript read(JsonNode node) {
    return new OpScript(ops(node.path(LOAD)), ops(node.path(FINALS)));
  }

  /** Reads each operation by itself, because a script has no completions. */
  private static List<Op> ops(JsonNode array) {
    List<Op> ops = new ArrayList<>();
    for (JsonNode each : array) {
      byte[] line = each.toString().getBytes(StandardCharsets.UTF_8);
      try {
        ops.addAll(HistoryReader.readOwn(new ByteArrayInputStream(line), "ops").history().ops());
      } catch (IOException | MalformedHistoryException e) {
        throw new IllegalArgumentException("not an operation: " + each + ": " + e.getMessage(), e);
      }
    }
    return ops;
  }
}
